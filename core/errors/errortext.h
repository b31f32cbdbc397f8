// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/error.h"

namespace lockscope {

/// What happened, in one translated phrase without the detail: "permission denied".
[[nodiscard]] QString errorTitle(ErrorKind kind);
/// What is wrong (diagnosis.h, else the title), where, and the server's own words, in one line for a strip or standard
/// error.
[[nodiscard]] QString errorMessage(const Error& error);
/// What works nevertheless and what the operator can do about it, in one translated line; never empty.
[[nodiscard]] QString errorHint(const Error& error);
/// Both in one line: `MESSAGE (HINT)`. A refusal that gives its own reason gets no general hint.
[[nodiscard]] QString errorNote(const Error& error);
/// With its first letter in upper case, for a message that begins a sentence.
[[nodiscard]] QString capitalized(QString text);

} // namespace lockscope
