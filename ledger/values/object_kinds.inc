// Every kind of object that a record creates: CIRCULA_OBJECT(kind, name, prefix), see ObjectKindRow.
CIRCULA_OBJECT(kAsset, "asset", "as")
CIRCULA_OBJECT(kProduct, "product", "pd")
CIRCULA_OBJECT(kListing, "listing", "ls")
CIRCULA_OBJECT(kOrder, "order", "or")
CIRCULA_OBJECT(kContract, "contract", "ct")
CIRCULA_OBJECT(kLicence, "licence", "lc")
CIRCULA_OBJECT(kAgreement, "agreement", "ag")
CIRCULA_OBJECT(kDispute, "dispute", "dp")
CIRCULA_OBJECT(kEvent, "event", "ev")  // a revenue event, made by a SETTLE, REFUND or PERIOD_CLOSE
CIRCULA_OBJECT(kPayout, "payout", "po")
CIRCULA_OBJECT(kResolution, "resolution", "rs")  // a decision of the members, but for those about nodes
CIRCULA_OBJECT(kDeposit, "deposit", "de")
CIRCULA_OBJECT(kTitleRequest, "title_request", "tr")
CIRCULA_OBJECT(kObjection, "objection", "ob")
CIRCULA_OBJECT(kRegOrder, "reg_order", "ro")
CIRCULA_OBJECT(kGrant, "grant", "gr")
CIRCULA_OBJECT(kWaiver, "waiver", "wv")
CIRCULA_OBJECT(kApproval, "approval", "ap")  // has the id of the record that awaits approval
CIRCULA_OBJECT(kMandate, "mandate", "md")
CIRCULA_OBJECT(kSeizure, "seizure", "sz")
CIRCULA_OBJECT(kPledge, "pledge", "pl")
CIRCULA_OBJECT(kCatalogue, "catalogue", "en")  // an entry; its id is derived from its provider and code
CIRCULA_OBJECT(kShare, "share", "sh")
CIRCULA_OBJECT(kOperation, "operation", "op")
CIRCULA_OBJECT(kCycle, "cycle", "cy")
