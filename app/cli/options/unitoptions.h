// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/options/invocation.h"
#include "cli/options/option.h"

// --ttl and --wait take milliseconds if the number has no unit, although most tools take seconds. Both options name the
// unit of a number that could be meant as seconds. `invocation` and `place` outlive the option.

namespace lockscope::cli {

/// Which bare TTLs cause a warning, which --quiet does not hide.
enum class TtlWarning : quint8 {
    None,
    OwnLock, ///< below 100 ms
};

/// readDuration() for the option `name`. Adds a warning or a note to `invocation`.
[[nodiscard]] Result<Milliseconds> readMilliseconds(
    Invocation& invocation, const char* name, const QString& typed, Milliseconds least, TtlWarning warning);

/// For a command after which nothing renews the lock. Errors: Usage, for Invocation::ambiguousTtl.
[[nodiscard]] Status checkTtlUnit(const Invocation& invocation);

template <typename Place>
[[nodiscard]] Option::Reader milliseconds(
    Invocation& invocation, const char* name, Place& place, Milliseconds least, TtlWarning warning)
{
    return [&invocation, name, &place, least, warning](const QString& typed) -> Status {
        const Result<Milliseconds> read = readMilliseconds(invocation, name, typed, least, warning);
        if (!read)
            return fail(read.error());
        place = *read;
        return {};
    };
}

template <typename Place>
[[nodiscard]] Option ttlOption(
    Invocation& invocation, Place& place, const QString& summary, TtlWarning warning = TtlWarning::OwnLock)
{
    return { "ttl", "TIME", summary, milliseconds(invocation, "ttl", place, Milliseconds(1), warning) };
}

template <typename Place> [[nodiscard]] Option waitOption(Invocation& invocation, Place& place, const QString& summary)
{
    return { "wait", "TIME", summary, milliseconds(invocation, "wait", place, Milliseconds(0), TtlWarning::None) };
}

} // namespace lockscope::cli
