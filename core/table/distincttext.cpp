// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/distincttext.h"

#include <QRegularExpression>

#include <algorithm>
#include <numeric>
#include <optional>

namespace lockscope {

namespace {

/// The indexes of the characters, in the order in which they are kept.
std::vector<qsizetype> charactersByImportance(qsizetype length, const QList<qsizetype>& positions)
{
    constexpr qsizetype endPenalty = 2;
    std::vector<qsizetype> distances(size_t(length), 0);
    for (qsizetype i = 0; i < length; ++i) {
        qsizetype& distance = distances[size_t(i)];
        distance = endPenalty + std::min(i, length - 1 - i);
        // The differing part follows its position, so the characters before it are only context.
        for (const qsizetype position : positions)
            distance = std::min(distance, i >= position ? i - position : 2 * (position - i));
    }

    std::vector<qsizetype> indexes(distances.size());
    std::iota(indexes.rbegin(), indexes.rend(), 0); // a later position separates more similar rows
    std::ranges::stable_sort(indexes, {}, [&distances](qsizetype i) { return distances[size_t(i)]; });
    return indexes;
}

QString withKeptCharacters(const QString& text, const std::vector<qsizetype>& importance, size_t count)
{
    std::vector<bool> isKept(importance.size());
    for (size_t i = 0; i < count; ++i) {
        const qsizetype at = importance[i];
        isKept[size_t(at)] = true;
        if (const qsizetype partner = text.at(at).isHighSurrogate() ? at + 1 : at - 1;
            text.at(at).isSurrogate() && partner >= 0 && partner < text.size())
            isKept[size_t(partner)] = true;
    }

    QString shown;
    for (size_t i = 0; i < isKept.size(); ++i) {
        const bool startsGap = i == 0 || isKept[i - 1];
        const bool endsGap = i + 1 == isKept.size() || isKept[i + 1];
        if (isKept[i] || (startsGap && endsGap))
            shown += text.at(qsizetype(i));
        else if (startsGap)
            shown += u'\u2026';
    }
    return shown;
}

/// `count` characters of the beginning and the end, divided so that they contain the most of `positions`.
QString withOneGap(const QString& text, const QList<qsizetype>& positions, qsizetype count)
{
    // A text that was cut before has its ellipsis at the end.
    const bool hasNoEnd = text.endsWith(u'\u2026');
    const qsizetype usualHead = count - count / 3;
    const auto rankOf = [&](qsizetype head) {
        const auto isShown = [&](qsizetype at) { return at < head || at >= text.size() - (count - head); };
        return std::pair(std::ranges::count_if(positions, isShown), -std::abs(head - usualHead));
    };

    qsizetype head = count;
    for (qsizetype other = 0; other < count && !hasNoEnd; ++other)
        head = rankOf(other) > rankOf(head) ? other : head;

    // Two tokens must not look equal, so a difference in the middle takes the place of the end.
    const bool hidesDifference = count > 0 && !positions.isEmpty() && rankOf(head).first == 0;
    if (hidesDifference)
        head = count / 3;
    const qsizetype lastStart = text.size() - (count - head);
    const qsizetype endStart
        = hidesDifference ? std::min(positions.constFirst() - (count - head) / 2, lastStart) : lastStart;

    QString start = text.first(head);
    QString end = text.sliced(std::max(endStart, head), count - head);
    if (!start.isEmpty() && start.back().isHighSurrogate())
        start.chop(1);
    if (!end.isEmpty() && end.front().isLowSurrogate())
        end.remove(0, 1);
    if (!end.isEmpty() && end.back().isHighSurrogate())
        end.chop(1);
    return start + u'\u2026' + end;
}

/// Shortens `IP:PORT` at one end, because a gap among numbers and dots is unreadable. Empty for other texts.
std::optional<QString> shortenedAddress(
    const QString& text, const QList<qsizetype>& positions, const std::function<bool(const QString&)>& fits)
{
    static const QRegularExpression address(QStringLiteral(R"(^\d+(\.\d+){3}:\d+$)"));
    if (!address.match(text).hasMatch())
        return {};

    const qsizetype colon = text.indexOf(u':');
    const bool needsPort = std::ranges::any_of(
        positions, [&](qsizetype position) { return position > colon && position < text.size(); });
    if (const QString host = text.first(colon + 1) + u'\u2026'; !needsPort && fits(host))
        return host;

    for (qsizetype dot = text.indexOf(u'.'); dot >= 0; dot = text.indexOf(u'.', dot + 1)) {
        if (const QString end = u'\u2026' + text.sliced(dot + 1); fits(end))
            return end;
    }
    return {};
}

} // namespace

QList<qsizetype> differingPositions(const QString& text, const QStringList& others)
{
    QList<qsizetype> positions;
    for (const QString& other : others) {
        const qsizetype position = std::ranges::mismatch(text, other).in1 - text.begin();
        if (other != text && !other.isEmpty() && !positions.contains(position))
            positions += position;
    }
    std::ranges::sort(positions);
    return positions;
}

QString shortenedAround(
    const QString& text, const QList<qsizetype>& positions, const std::function<bool(const QString&)>& fits)
{
    if (fits(text))
        return text;

    const std::vector<qsizetype> importance = charactersByImportance(text.size(), positions);
    size_t fitting = 0;
    for (size_t tooMany = importance.size(); fitting + 1 < tooMany;) {
        const size_t count = std::midpoint(fitting, tooMany);
        (fits(withKeptCharacters(text, importance, count)) ? fitting : tooMany) = count;
    }
    return withKeptCharacters(text, importance, fitting);
}

QString shortenedToken(
    const QString& token, const QList<qsizetype>& positions, const std::function<bool(const QString&)>& fits)
{
    if (fits(token))
        return token;

    qsizetype fitting = 0;
    for (qsizetype tooMany = token.size(); fitting + 1 < tooMany;) {
        const qsizetype count = std::midpoint(fitting, tooMany);
        (fits(withOneGap(token, positions, count)) ? fitting : tooMany) = count;
    }
    return withOneGap(token, positions, fitting);
}

QString shortenedHolder(
    const QString& holder, const QList<qsizetype>& positions, const std::function<bool(const QString&)>& fits)
{
    if (fits(holder))
        return holder;

    QString text = holder;
    const qsizetype open = text.indexOf(u" (");
    if (const qsizetype close = text.indexOf(u')', open); open > 0 && close > open)
        text.remove(open, close + 1 - open);
    if (fits(text))
        return text;

    // Beside a client's name, the thread says more than the start of a UUID, which the token also shows.
    static const QRegularExpression instance(QStringLiteral(" \u00b7 [0-9a-f]{8}(?= \u00b7 )"));
    text.remove(instance);
    text.replace(QStringLiteral(" \u00b7 pid "), QStringLiteral(":"));
    QString ellipsis;
    while (!fits(text + ellipsis) && text.contains(u" \u00b7 ")) {
        text.truncate(text.lastIndexOf(u" \u00b7 "));
        ellipsis = QStringLiteral(" \u2026");
    }
    if (fits(text + ellipsis))
        return text + ellipsis;

    if (const std::optional<QString> address = shortenedAddress(text, positions, fits))
        return *address;

    // Several gaps in a name of a few characters leave nothing to read.
    QList<qsizetype> inName = positions;
    inName.removeIf([&text](qsizetype position) { return position >= text.size(); });
    return shortenedAround(text, { inName.isEmpty() ? text.size() : inName.constLast() }, fits);
}

} // namespace lockscope
