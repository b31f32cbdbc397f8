// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/holdernames.h"

#include "assessment/holderidentity.h"
#include "assessment/ledger/processlabels.h"
#include "families/model/ownerhints.h"
#include "families/publictoken.h"

namespace lockscope {

namespace {

constexpr QStringView holderPartSeparator = u" \u00b7 ";

/// `HOST`, `USER@HOST`, or a traced client: `HOST/NAME (ADDRESS)`.
QStringList namesOfHolderPlace(const QString& place)
{
    QStringList names { place };
    if (const qsizetype open = place.indexOf(u" ("); open > 0 && place.endsWith(u')')) {
        const QString address = place.sliced(open + 2).chopped(1);
        names << place.first(open).split(u'/') << address;
    } else if (place.contains(u'@')) {
        names += place.section(u'@', -1);
    }
    return names;
}

/// `shown` has the form of ownerText(), which a trace may have put its client in front of.
QStringList namesInHolderText(const QString& shown)
{
    QStringList names;
    QStringList places; // of the previous part
    QString beginning;
    for (const QStringList parts = shown.split(holderPartSeparator.toString(), Qt::SkipEmptyParts);
         const QString& part : parts) {
        if (!beginning.isEmpty())
            beginning += holderPartSeparator;
        beginning += part;
        names += beginning;

        if (part.startsWith(u"pid ")) {
            for (const QString& place : std::as_const(places))
                names += place + u':' + part.section(u' ', 1);
        } else if (!part.startsWith(u"thread ") && !part.startsWith(u"job ")) {
            places = namesOfHolderPlace(part);
            names += places;
        }
    }
    return names;
}

} // namespace

qsizetype indexOfWholeWords(const QString& text, const QString& words)
{
    const auto splitsWord = [&text](qsizetype at) {
        return at > 0 && at < text.size() && text[at - 1].isLetterOrNumber() && text[at].isLetterOrNumber();
    };
    qsizetype at = text.indexOf(words, 0, Qt::CaseInsensitive);
    while (at >= 0 && (splitsWord(at) || splitsWord(at + words.size())))
        at = text.indexOf(words, at + 1, Qt::CaseInsensitive);
    return at;
}

QStringList shownHolderNames(const LockRecord& lock)
{
    QStringList names = namesInHolderText(labelledHolder(lock, lock.extras->owner));
    if (isNamedByTrace(lock))
        names += namesInHolderText(ownerWithoutPort(lock));
    if (!lock.extras->holders)
        return names;

    // The record has the owner of its first holder only.
    for (const LockHolder& holder : *lock.extras->holders) {
        if (holder.token != lock.token)
            names += namesInHolderText(ownerText(PublicToken(lock.family, lock.key, holder.token).ownerHints()));
    }
    return names;
}

} // namespace lockscope
