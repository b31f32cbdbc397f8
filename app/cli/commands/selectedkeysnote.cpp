// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands/selectedkeysnote.h"

#include "base/text/bytetext.h"
#include "cli/output/clitext.h"
#include "families/declared/familyfile.h"
#include "families/selectedkey.h"
#include "families/suggestedgroup.h"

#include <QMap>

#include <algorithm>

namespace lockscope::cli {

namespace {

constexpr qsizetype mostNotedSelectedKeys = 10'000;

/// Also covers the keys that appear later. Empty unless each pattern has a literal part and no wildcard but `*`.
QString declarationOfMatches(const QByteArrayList& patterns)
{
    QStringList sections;
    for (const QByteArray& pattern : patterns) {
        const bool hasOtherWildcard
            = std::ranges::any_of(pattern, [](char c) { return QByteArrayView("?[\\").contains(c); });
        if (hasOtherWildcard || pattern.count('*') == pattern.size())
            return {};
        sections += groupDeclaration(pattern, LockRole::Mutex);
    }

    const QString text = sections.join(u'\n');
    return parseFamilyFile(text.toLatin1(), {}).faults.isEmpty() ? text : QString();
}

/// Covers the first few forms of names among `keys`, and no data beside them.
QString declarationOfNameForms(const QSet<QByteArray>& keys)
{
    constexpr qsizetype formsPerSection = 6;
    constexpr qsizetype mostForms = 5 * formsPerSection;
    QMap<QByteArray, QByteArray> keyByForm;
    for (const QByteArray& key : keys)
        keyByForm.insert(declarablePatternOf(key), key);

    const QByteArrayList examples = keyByForm.values().mid(0, mostForms);
    QStringList sections;
    for (qsizetype first = 0; first < examples.size(); first += formsPerSection)
        sections += declarationOfKeys(examples.mid(first, formsPerSection), LockRole::Mutex, examples[first]);
    sections.removeAll(QString());
    return sections.join(u'\n');
}

} // namespace

QString SelectedKeysNote::take(const LockDelta& delta, const QByteArrayList& patterns, const QString& familiesFile)
{
    if (m_wasSaid || patterns.isEmpty())
        return {};

    for (const SharedLock& lock : delta.changed) {
        if (!isOnlySelected(*lock))
            m_keys.remove(lock->key);
        else if (m_keys.size() < mostNotedSelectedKeys)
            m_keys.insert(lock->key);
    }
    if (m_keys.isEmpty() || !delta.status.completeness.complete)
        return {};

    // A declaration makes locks of all its keys, whatever their values.
    const bool matchesData = delta.status.nonLocks > 0
        || !std::ranges::all_of(
            delta.status.possibleSample, [](const PossibleLock& key) { return isOnlySelected(*key.hold); });
    QString declaration = matchesData ? QString() : declarationOfMatches(patterns);
    if (declaration.isEmpty())
        declaration = declarationOfNameForms(m_keys);

    constexpr int widestExample = 80;
    const QString example = displayText(*std::ranges::min_element(std::as_const(m_keys)), widestExample);
    m_wasSaid = true;
    m_keys.clear();
    return Cli::tr(
               "some keys that match the pattern, such as %1, are only possible locks, and raise no alerts. If they "
               "are locks, add this declaration to %2:")
               .arg(example, familiesFile)
        + u'\n' + declaration;
}

} // namespace lockscope::cli
