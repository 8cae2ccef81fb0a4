#include "cli/shell/typed_address.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>

#include "cli/shell/shell.h"
#include "client/text/language.h"
#include "crypto/try.h"
#include "node/peers/host_port.h"

namespace circula::cli {

Result<std::string> typed_address(Shell& shell, const Arguments& arguments, std::string_view option) {
  std::string text = arguments.text(option);
  if (text.empty()) return text;
  const std::string name = "--" + std::string(option);
  const auto address = node::parse_host_port(text, name);
  if (!address) return error(Code::E_USAGE, address.error().detail, name);
  if (address->port == 0)
    return error(Code::E_USAGE,
                 "other nodes cannot connect to port 0; specify the port on which this node will listen",
                 name);
  boost::system::error_code failed;
  const auto literal = boost::asio::ip::make_address(address->host, failed);
  if (!failed) {
    if (literal.is_unspecified() || literal.is_multicast())
      return error(
          Code::E_USAGE,
          UserMessage(
              "other nodes cannot connect to {}; specify the address at which they reach this machine",
              address->host),
          name);
    return address->text();
  }
  boost::asio::io_context io;
  (void)boost::asio::ip::tcp::resolver(io).resolve(address->host, "", failed);
  if (!failed) return address->text();
  CIRCULA_TRY(
      auto agreed,
      shell.terminal().confirm_typed(
          tr("{} The host name {} does not resolve on this machine. Other nodes must be able to resolve it.",
             shell.terminal().attention(), address->host),
          tr("Use it anyway?")));
  if (!agreed) return error(Code::E_USAGE, "the host name does not resolve, so nothing was created", name);
  return address->text();
}

}  // namespace circula::cli
