// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/options/unitoptions.h"

namespace lockscope::cli {

Result<Milliseconds> readMilliseconds(
    Invocation& invocation, const char* name, const QString& typed, Milliseconds least, TtlWarning warning)
{
    constexpr Milliseconds secondsOfAnHour { 3600 };

    Result<Milliseconds> read = readDuration(typed, { 1ms, least });
    const QString text = typed.trimmed();
    const bool hasUnit = !text.isEmpty() && text.back().isLetter(); // the `e` of `6e2` is no unit
    if (read && qstrcmp(name, "ttl") == 0)
        invocation.ambiguousTtl = hasUnit ? QString() : text;
    if (!read || hasUnit || *read == 0ms)
        return read;

    const QString number = QString::number(read->count());
    const QString unitText
        = Cli::tr("--%1 %2 means %2 milliseconds; for seconds, use %2s").arg(QLatin1StringView(name), number);
    if (warning == TtlWarning::OwnLock && *read < 100ms)
        invocation.remarks += unitText;
    else if (*read <= secondsOfAnHour)
        invocation.notes += unitText;
    return read;
}

Status checkTtlUnit(const Invocation& invocation)
{
    if (invocation.ambiguousTtl.isEmpty())
        return {};
    return usage(Cli::tr("--ttl %1 needs a unit: use --ttl %1s for seconds, or --ttl %1ms for milliseconds")
                     .arg(invocation.ambiguousTtl));
}

} // namespace lockscope::cli
