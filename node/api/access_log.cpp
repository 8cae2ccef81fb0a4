#include "node/api/access_log.h"

#include <fcntl.h>

#include <boost/json.hpp>
#include <boost/url/encode.hpp>
#include <boost/url/pct_string_view.hpp>
#include <boost/url/rfc/unreserved_chars.hpp>

#include "ledger/values/calendar.h"
#include "node/api/access.h"
#include "node/api/views.h"
#include "node/runtime/clock.h"
#include "node/runtime/event_log.h"

namespace circula::node::api {
namespace {

boost::json::object access_line(const Backend& backend, const Request& request) {
  namespace urls = boost::urls;
  boost::json::object line{{"time", ledger::format_time_ms(wall_ms())}, {"address", request.remote}};
  if (request.caller) {
    line["key"] = hex_text(request.caller->view());
    line["organisation"] = organisation_of(backend, *request.caller);
  }
  line["method"] = to_string(request.method);
  // Encoded in one way, so that a reader cannot evade a search of the log.
  const auto encoded = [](const std::string& text) {
    return urls::encode(text, urls::unreserved_chars + "/,@:");
  };
  const auto path = urls::make_pct_string_view(request.path);
  line["path"] = encoded(path ? path->decode() : request.path);
  std::string query;
  for (const auto& [name, value] : request.query)
    query += (query.empty() ? "" : "&") + name + "=" + encoded(value);
  if (!query.empty()) line["query"] = query;
  return line;
}

}  // namespace

ledger::Result<void> AccessLog::open(const std::string& path) {
  ledger::DiskCalls& disk = ledger::system_disk();
  ledger::Descriptor file(disk, disk.open(path, O_WRONLY | O_CREAT | O_APPEND | O_NONBLOCK));
  if (!file.is_open())
    return ledger::error(ledger::Code::E_FILE,
                         UserMessage("cannot open {}: {}", path, std::generic_category().message(errno)),
                         "log.access");
  const Lock lock(mutex_);
  file_.emplace(std::move(file));
  return {};
}

void AccessLog::append(std::string line) {
  line += '\n';
  const Lock lock(mutex_);
  if (lost_lines_ > 0) line.insert(0, "\n");  // the failed write may have left half a line
  if (!file_ || ledger::write_all(ledger::system_disk(), file_->number(), line.data(), line.size()) < 0) {
    if (lost_lines_++ == 0)
      log_event(LogLevel::kError, "access_log_failed", {{"reason", std::generic_category().message(errno)}});
  } else if (lost_lines_ > 0) {
    log_event(LogLevel::kWarn, "access_log_resumed", {{"lost", std::exchange(lost_lines_, 0)}});
  }
}

void log_access(Route& route, const Backend& backend, const std::shared_ptr<AccessLog>& log) {
  const bool is_for_operator = route.visibility.value == Visibility::operator_;
  route.handler = [&backend, log, is_for_operator, handler = std::move(route.handler)](Request request,
                                                                                       Respond respond) {
    if (!request.caller && !is_for_operator) return handler(std::move(request), std::move(respond));
    Respond logged(
        [log, line = access_line(backend, request), respond = std::move(respond)](Response response) mutable {
          line["status"] = response.status;
          log->append(boost::json::serialize(line));
          respond(std::move(response));
        });
    handler(std::move(request), std::move(logged));
  };
}

}  // namespace circula::node::api
