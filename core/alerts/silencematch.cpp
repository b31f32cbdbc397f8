// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/silencematch.h"

#include "alerts/alerttext.h"
#include "base/config/typedbytes.h"
#include "base/text/bytetext.h"
#include "base/text/shortkey.h"
#include "table/filtersyntax.h"
#include "table/filterterms.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr QLatin1StringView ruleSelectorPrefix("rule==");
constexpr qsizetype previewedSilenceKeys = 5;
constexpr int longestPreviewedKey = 60;

} // namespace

SilenceMatcher::SilenceMatcher(const Silence& silence)
{
    if (silence.selector.startsWith(ruleSelectorPrefix)) {
        m_rule = silence.selector.sliced(ruleSelectorPrefix.size());
    } else if (!silence.selector.isEmpty()) {
        m_filter = LockFilter::parse(silence.selector);
    } else {
        m_rule = silence.match;
        m_filter = LockFilter::parse(upgradedFilter(silence.match));
    }
}

bool SilenceMatcher::covers(const QString& rule, const LockRecord* lock, SteadyTime now) const
{
    return (!m_rule.isEmpty() && rule == m_rule) || (m_filter && lock && m_filter->accepts(*lock, now));
}

Result<QString> silenceSelector(const QString& match, const QList<AlertRule>& rules, const QByteArrayList& knownKeys)
{
    if (std::ranges::contains(rules, match, &AlertRule::name))
        return QString(ruleSelectorPrefix + match);
    for (const QByteArray typed = match.toUtf8(); const QByteArray& key : knownKeys) {
        if (isShortKeyOf(typed, key))
            return exactKeyTerm(key);
    }
    // A key that happens to be spelled like a glob or a condition must not change what that filter means.
    const LockFilter filter = LockFilter::parse(match);
    const bool isCondition
        = filter.errors().isEmpty() && std::ranges::any_of(parseFilterClauses(match), [](const FilterClause& clause) {
              return clause.field != FilterField::Text || clause.isNegated || clause.value.contains(u'*');
          });
    for (const QByteArray& reading : isCondition ? QByteArrayList() : readingsOf(match.toUtf8())) {
        if (knownKeys.contains(reading))
            return exactKeyTerm(reading);
    }
    if (!filter.errors().isEmpty())
        return fail(ErrorKind::Usage, filter.errors().first());
    return QString();
}

QByteArrayList alertedKeys(const QList<Notice>& notices)
{
    QByteArrayList keys;
    for (const Notice& notice : notices) {
        for (const NoticedLock& lock : notice.locks)
            keys += lock.key;
    }
    return keys;
}

void SilencePreview::examine(const LockRecord& lock, SteadyTime now)
{
    if (!m_matcher.covers({}, &lock, now))
        return;
    ++m_lockCount;
    m_keys.insert(std::lower_bound(m_keys.cbegin(), m_keys.cend(), lock.key), lock.key);
    if (m_keys.size() > previewedSilenceKeys)
        m_keys.removeLast();
}

QString SilencePreview::text() const
{
    if (const QString rule = m_matcher.onlyRule(); !rule.isEmpty())
        return AlertText::tr("The silence applies to all alerts from rule %1.").arg(rule);
    if (m_lockCount == 0)
        return AlertText::tr("The silence does not match any lock that is currently held.");
    QStringList keys;
    for (const QByteArray& key : m_keys)
        keys += displayText(key, longestPreviewedKey);
    if (m_lockCount > m_keys.size())
        keys += QString(QChar(0x2026));
    return AlertText::tr("Locks that currently match the silence (%1 in total): %2")
        .arg(QString::number(m_lockCount), keys.join(QStringLiteral(", ")));
}

} // namespace lockscope
