"""The events of each form of the test. Each begins at 09:00 China time."""
import billing
import incidents
import second_month
from market import Market

FOUNDING = "2025-09-01 09:00"

QUARTER = {
    "2025-09-18": incidents.logs_rotate_under_load,
    "2025-09-22": incidents.tokens_expire,
    "2025-09-26": incidents.logs_rotate_without_signal,
    "2025-09-29": incidents.nodes_restart,
    "2025-09-30": billing.month_ends,
    "2025-10-03": incidents.connector_certificate_expires,
    "2025-10-06": incidents.mail_server_is_down,
    "2025-10-09": billing.exchange_settles_bills,
    "2025-10-13": incidents.leader_crashes,
    "2025-10-15": second_month.seller_refunds,
    "2025-10-17": incidents.node_certificate_expires,
    "2025-10-21": incidents.log_is_lost,
    "2025-10-25": incidents.database_is_down,
    "2025-10-27": second_month.vendor_withdraws,
    "2025-10-29": incidents.node_hangs,
    "2025-10-31": billing.month_ends,
    "2025-11-02": billing.seller_counts_by_hand,
    "2025-11-04": incidents.voter_is_replaced,
    "2025-11-10": billing.exchange_settles_bills,
    "2025-11-14": incidents.node_crashes,
    "2025-11-18": incidents.proxies_are_down,
    "2025-11-22": incidents.log_is_copied,
    "2025-11-26": incidents.mail_certificate_expires,
    "2025-11-30": incidents.month_ends_without_quorum,
    "2025-12-04": incidents.leader_crashes,
    "2025-12-08": billing.exchange_settles_bills,
    "2025-12-10": incidents.voter_is_replaced,
    "2025-12-16": incidents.portal_certificate_expires,
    "2025-12-20": incidents.logs_rotate_by_truncation,
    "2025-12-24": incidents.api_is_down,
    "2025-12-28": incidents.upload_is_too_large,
    "2025-12-30": incidents.mail_login_is_refused,
    "2025-12-31": billing.month_ends,
    "2026-01-03": Market.trade,
    "2026-01-07": billing.exchange_settles_bills,
}

SHORT = {
    "2025-09-18": incidents.database_and_mail_are_down,
    "2025-09-22": incidents.tokens_expire,
    "2025-09-24": incidents.voter_is_replaced,
    "2025-09-29": incidents.log_is_lost,
    "2025-09-30": billing.month_ends,
    "2025-10-02": billing.seller_counts_by_hand,
    "2025-10-04": incidents.connector_certificate_expires,
    "2025-10-06": incidents.leader_crashes,
    "2025-10-09": billing.exchange_settles_bills,
}
