// Propagates the error of a Result to the caller:
//
//   CIRCULA_TRY(check_text(note, kNoteMax, "note"));
//   CIRCULA_TRY(const auto asset, find_registered(execution, id, "subject"));
//
// The macro expands to several statements, so the body of an `if` or a loop requires braces.
#pragma once

#include <boost/outcome/try.hpp>
#include <boost/system/result.hpp>

BOOST_OUTCOME_V2_NAMESPACE_BEGIN
// Boost.Outcome's customisation point for other result types.
template <class T, class E>
E try_operation_return_as(boost::system::result<T, E>&& failed) {
  return std::move(failed).error();
}
BOOST_OUTCOME_V2_NAMESPACE_END

#define CIRCULA_TRY(...) BOOST_OUTCOME_TRY(__VA_ARGS__)
