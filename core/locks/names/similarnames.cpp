// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/names/similarnames.h"

#include "base/text/letters.h"

#include <QHashFunctions>

#include <algorithm>
#include <optional>
#include <string_view>

namespace lockscope {

namespace {

constexpr qsizetype mostSimilarSegments = 16;

std::optional<char> segmentSeparatorOf(QByteArrayView key)
{
    // The dots of a mail address, and whatever its domain contains, separate nothing.
    const qsizetype mailAt = key.indexOf('@');
    for (const char separator : std::string_view(":/|# _-.")) {
        const qsizetype at = key.indexOf(separator);
        const bool mayBeInAddress = separator == '_' || separator == '-' || separator == '.';
        const bool isInAddress = mailAt >= 0 && mayBeInAddress && (separator == '.' || at > mailAt);
        if (at >= 0 && !isInAddress)
            return separator;
    }
    return {};
}

SimilarName bareSimilarName(QByteArrayView key)
{
    const int kind = key.contains('@') ? 2 : std::ranges::any_of(key, isDigit) ? 1 : 0;
    return { qHashMulti(1, kind), 0, key.size() };
}

} // namespace

SimilarNames similarNamesOf(QByteArrayView key)
{
    const std::optional<char> separator = segmentSeparatorOf(key);
    if (!separator)
        return { bareSimilarName(key) };

    // An address may contain these separators, so it takes everything after the first one.
    const bool endsInAddress = (*separator == '_' || *separator == '-') && key.contains('@');
    const qsizetype most = endsInAddress ? 2 : mostSimilarSegments;

    SimilarNames names;
    for (qsizetype from = 0; from <= key.size();) {
        const qsizetype next = names.size() + 1 < most ? key.indexOf(*separator, from) : -1;
        const qsizetype end = next < 0 ? key.size() : next;
        names.append({ qHashMulti(0, key.first(from), key.sliced(end)), from, end - from });
        from = end + 1;
    }
    return names;
}

QByteArray patternOf(QByteArrayView key, const SimilarName& name)
{
    return key.first(name.from).toByteArray().append('*').append(key.sliced(name.from + name.size));
}

} // namespace lockscope
