// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/error.h"

#include <expected>

namespace lockscope {

/// A value, or the reason why there is none.
template <typename T> using Result = std::expected<T, Error>;
/// Done, or why not.
using Status = Result<void>;

/// `return fail(ErrorKind::Usage, tr("…"));`
[[nodiscard]] inline std::unexpected<Error> fail(
    ErrorKind kind, const QString& detail = {}, const QString& endpoint = {})
{
    return std::unexpected<Error>(makeError(kind, detail, endpoint));
}
[[nodiscard]] inline std::unexpected<Error> fail(Error error) { return std::unexpected<Error>(std::move(error)); }

} // namespace lockscope
