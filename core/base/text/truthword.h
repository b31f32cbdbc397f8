// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <QStringView>

#include <array>
#include <optional>

namespace lockscope {

/// How people and programs write a yes or a no: `true`, `yes`, `on`, `1`, `false`, `no`, `off`, `0`, in any case, with
/// blanks around them. Nothing: another word, which whoever asks must take for the safe answer and name.
[[nodiscard]] inline std::optional<bool> truthOf(QStringView word)
{
    static constexpr std::array<QLatin1StringView, 6> yes { QLatin1StringView("true"), QLatin1StringView("yes"),
        QLatin1StringView("on"), QLatin1StringView("1"), QLatin1StringView("y"), QLatin1StringView("t") };
    static constexpr std::array<QLatin1StringView, 6> no { QLatin1StringView("false"), QLatin1StringView("no"),
        QLatin1StringView("off"), QLatin1StringView("0"), QLatin1StringView("n"), QLatin1StringView("f") };
    const QStringView bare = word.trimmed();
    for (size_t i = 0; i < yes.size(); ++i) {
        if (bare.compare(yes[i], Qt::CaseInsensitive) == 0)
            return true;
        if (bare.compare(no[i], Qt::CaseInsensitive) == 0)
            return false;
    }
    return std::nullopt;
}

} // namespace lockscope
