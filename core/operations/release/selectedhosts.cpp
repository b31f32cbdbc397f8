// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/release/selectedhosts.h"

#include "base/text/bytetext.h"
#include "base/text/randomtext.h"
#include "families/model/ownerhints.h"
#include "families/publictoken.h"
#include "operations/release/releasereview.h"
#include "table/holdermatch.h"
#include "table/holdernames.h"
#include "table/lockfilter.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>
#include <optional>

namespace lockscope {

namespace {

struct SelectedHostText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::ReleaseSelection)
};

struct HostOfHold {
    QString name;
    QStringList patterns; ///< candidates for `holder:=`, the most general first
};

struct HoldWithHost {
    LockRecord lock;
    QByteArray token;
    HostOfHold host;
};

/// A glob for texts with the same length and punctuation.
QString globOfSameShape(QString text)
{
    std::ranges::replace_if(
        text, [](QChar c) { return c.isLetterOrNumber(); }, u'?');
    return text;
}

bool isHostNameCharacter(QChar c) { return c.isLetterOrNumber() || c == u'-' || c == u'.' || c == u'_'; }

bool isWithinText(const RandomText& random, qsizetype index)
{
    return index >= random.start && index < random.start + random.size;
}

/// Whether `index` lies in a word of at least eight hexadecimal digits, as at both ends of a UUID.
bool isWithinHexIdentifier(const QString& token, qsizetype index)
{
    static const QRegularExpression identifier(QStringLiteral("(?<![[:alnum:]])[[:xdigit:]]{8,}(?![[:alnum:]])"));
    for (const QRegularExpressionMatch& match : identifier.globalMatch(token)) {
        if (index >= match.capturedStart() && index < match.capturedEnd())
            return true;
    }
    return false;
}

/// For a token that Lockscope cannot decode: the name of which `words` are a part, without the token's random text.
std::optional<HostOfHold> nameAroundWords(const QString& token, const QString& words)
{
    const qsizetype at = indexOfWholeWords(token, words);
    if (at < 0)
        return {};

    // Random text may contain hyphens, and thus the name. Only its hexadecimal identifiers are then known to be random.
    QList<RandomText> randomTexts = randomTextsIn(token);
    randomTexts.removeIf([at](const RandomText& random) { return random.mayBeHost || isWithinText(random, at); });
    const auto continuesName = [&](qsizetype index) {
        const auto covers = [index](const RandomText& random) { return isWithinText(random, index); };
        return isHostNameCharacter(token[index]) && std::ranges::none_of(randomTexts, covers)
            && !isWithinHexIdentifier(token, index);
    };
    qsizetype start = at;
    qsizetype end = at + words.size();
    while (start > 0 && continuesName(start - 1))
        --start;
    while (end < token.size() && continuesName(end))
        ++end;

    // In `USER@HOST`, the host follows the words. In `HOST@PID`, only digits do.
    if (end < token.size() && token[end] == u'@') {
        qsizetype hostEnd = end + 1;
        while (hostEnd < token.size() && continuesName(hostEnd))
            ++hostEnd;
        if (!std::ranges::all_of(token.sliced(end + 1, hostEnd - end - 1), [](QChar c) { return c.isDigit(); }))
            end = hostEnd;
    }

    while (start < at && !token[start].isLetterOrNumber())
        ++start;
    while (end > at + words.size() && !token[end - 1].isLetterOrNumber())
        --end;
    const QString name = token.sliced(start, end - start);
    const auto separatorAt
        = [&token](qsizetype index) { return token[index].isLetterOrNumber() ? QString() : QString(token[index]); };
    const QString before = start > 0 ? QString(u'*' + separatorAt(start - 1)) : QString();
    const QString after = end < token.size() ? QString(separatorAt(end) + u'*') : QString();
    const QString sameShape = globOfSameShape(token.first(start)) + name + globOfSameShape(token.sliced(end));
    return HostOfHold { name, { QString(before + name + after), sameShape } };
}

std::optional<HostOfHold> hostOfHold(const LockRecord& lock, const QByteArray& token, const QStringList& words)
{
    const QList<OwnerHint> hints = PublicToken(lock.family, lock.key, token).ownerHints();
    const QString traced = token == lock.token ? lock.extras->tracedHost : QString();
    for (const QString& name : { hintValue(hints, "host"), traced, hintValue(hints, "owner") }) {
        if (!name.isEmpty())
            return HostOfHold { name, { name } };
    }
    for (const QString& one : words) {
        if (std::optional<HostOfHold> host = nameAroundWords(displayText(token), one))
            return host;
    }
    return {};
}

QString wholeHolderTerm(QString pattern)
{
    const bool needsQuotes = pattern.contains(u' ') || pattern.contains(u'"');
    return QStringLiteral("holder:=")
        + (needsQuotes ? QString(u'"' + pattern.replace(u'"', QStringLiteral("\\\"")) + u'"') : pattern);
}

/// A pattern that selects all holds of `host` and no other one of `holds`; empty if there is none.
QString patternOfOnlyHost(const HostOfHold& host, const QList<HoldWithHost>& holds)
{
    for (const QString& pattern : host.patterns) {
        const LockFilter filter = LockFilter::parse(wholeHolderTerm(pattern));
        const auto isJudgedRight = [&](const HoldWithHost& hold) {
            const bool isOfHost = hold.host.name.compare(host.name, Qt::CaseInsensitive) == 0;
            return matchingHolders(filter, hold.lock, SteadyTime()).contains(hold.token) == isOfHost;
        };
        if (std::ranges::all_of(holds, isJudgedRight))
            return pattern;
    }
    return {};
}

} // namespace

SelectedHosts::SelectedHosts(const LockFilter& filter, const ReleaseReview& review)
{
    const QStringList words = filter.withWholeHolderWords().wholeHolderWords();
    m_typed = words.value(0);
    QList<HoldWithHost> holds;
    QMap<QString, HostOfHold> hosts;
    for (qsizetype i = 0; i < review.count() && !words.isEmpty(); ++i) {
        if (!review.forecast(i).isSent())
            continue;
        const LockRecord& lock = review.at(i).seen;
        const QByteArrayList meant = review.holdersAt(i);
        for (const QByteArray& token : meant.isEmpty() ? QByteArrayList { lock.token } : meant) {
            if (const std::optional<HostOfHold> host = hostOfHold(lock, token, words)) {
                holds += HoldWithHost { lock, token, *host };
                hosts.insert(host->name.toLower(), *host);
                m_patterns.insert(host->name.toLower(), QString());
            }
        }
    }
    if (hosts.size() < 2)
        return;

    // Only one host is suggested, and the check of a pattern visits every hold.
    const QString suggested = hosts.contains(m_typed) ? m_typed : hosts.firstKey();
    m_patterns.insert(suggested, patternOfOnlyHost(hosts.value(suggested), holds));
}

QString SelectedHosts::namesText() const
{
    constexpr qsizetype mostNamed = 20;
    QStringList names = m_patterns.keys().mid(0, mostNamed);
    if (m_patterns.size() > mostNamed)
        names += QStringLiteral("...");
    return names.join(QStringLiteral(", "));
}

QString SelectedHosts::warning() const
{
    if (m_patterns.size() < 2)
        return {};
    return SelectedHostText::tr("the filter selects the locks of %1 hosts: %2")
        .arg(QString::number(m_patterns.size()), namesText());
}

Status SelectedHosts::checkUnattended() const
{
    if (m_patterns.size() < 2)
        return {};

    const QString pattern = m_patterns.value(m_typed, m_patterns.first());
    if (pattern.isEmpty())
        return fail(ErrorKind::Usage,
            SelectedHostText::tr("%1. With --yes, name the keys, or pass a whole token with holder==").arg(warning()));
    return fail(ErrorKind::Usage,
        SelectedHostText::tr(
            "%1. With --yes, name the host exactly, as in %2. To select several hosts, use := with a *")
            .arg(warning(), wholeHolderTerm(pattern)));
}

} // namespace lockscope
