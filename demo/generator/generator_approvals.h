// Drafts of a generated year that collect their signatures in the approval inbox.
#pragma once

#include "demo/generator/generator_assets.h"

namespace circula::cli {

// The first of `signed_by` asks for the missing signatures, and the others add theirs.
void ask_for_approval(GeneratorYearPlan& year, const GeneratedDraft& draft, const Signers& signed_by);
// The same for a draft that still waits at the end of the year. Labels the missing signers "inbox".
void leave_in_inbox(GeneratorYearPlan& year, const GeneratedDraft& draft, const Signers& signed_by);
// Adds the last signature and submits the draft. Labels the approval "approved".
void complete_approval(GeneratorYearPlan& year, const GeneratedDraft& draft, const crypto::SigningKey& key);

}  // namespace circula::cli
