// Errors as people and programs read them: what, why, what to do next, and where more is said.
#pragma once

#include <boost/json/fwd.hpp>
#include <string>

#include "cli/shell/terminal.h"
#include "client/text/language.h"
#include "ledger/values/outcome.h"

namespace circula::cli {

// The exit code that the outcome table has for this code. Those by which a node says why it stopped (10 and
// more) are for whoever watches a node; a command ends with 9 for them, since the place it runs in is at
// fault.
[[nodiscard]] int exit_code(ledger::Code code);

// The title of a code, which the outcome table has in both languages.
[[nodiscard]] std::string outcome_title(const ledger::OutcomeRow& row, Language language);

// A question that was answered with no: nothing is wrong, and `what` did not happen ("nothing was sent").
[[nodiscard]] ledger::Error declined(const UserMessage& what);

// error[E_NAME]: what / why / next / explain. `command` is the path of the command that was meant, as far as
// it was understood: its help is what to read after wrong usage.
[[nodiscard]] std::string problem_text(const ledger::Error& error, std::string_view command,
                                       const Terminal& terminal);
// RFC 9457, as the API answers it, with the exit code.
[[nodiscard]] boost::json::object problem_json(const ledger::Error& error, std::string_view command,
                                               Language language);

}  // namespace circula::cli
