// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/hooknotice.h"

#include "base/text/bytetext.h"
#include "base/text/shortkey.h"

#include <algorithm>

namespace lockscope {

namespace {

/// A text names only the first few of the locks that are not in `locks`.
constexpr qsizetype mostShortenedHolds = 20;

QByteArrayList keysNamedIn(const Notice& notice)
{
    QByteArrayList keys = notice.joined;
    for (const NoticedLock& lock : notice.locks)
        keys += lock.key;
    for (qsizetype i = 0; i < std::min(notice.held.size(), mostShortenedHolds); ++i)
        keys += notice.held[i]->key;
    for (qsizetype i = 0; notice.announcement && i < notice.announcement->locks.size(); ++i)
        keys += notice.announcement->locks[i].key;
    return keys;
}

/// A key that hides nothing keeps its exact bytes.
void shortenKeyField(QByteArray& key)
{
    if (const QString text = shortKeyText(key); text != unmaskedText(key))
        key = text.toUtf8();
}

} // namespace

Notice noticeWithShortKeys(Notice notice)
{
    const QByteArrayList keys = keysNamedIn(notice);
    QStringList kept { notice.server, notice.holder };
    for (const NoticedLock& lock : std::as_const(notice.locks))
        kept << lock.node << lock.holder;
    const auto shorten = [&keys, &kept](std::initializer_list<QString*> texts) {
        for (QString* text : texts)
            *text = withShortKeys(*text, keys, kept);
    };

    shorten({ &notice.cause, &notice.evidence, &notice.holder, &notice.diagnose, &notice.look, &notice.trace,
        &notice.mend });
    for (NoticedLock& lock : notice.locks) {
        shorten({ &lock.evidence, &lock.holder });
        shortenKeyField(lock.key);
    }
    for (QByteArray& key : notice.joined)
        shortenKeyField(key);

    if (notice.silenced)
        shorten({ &notice.silenced->match, &notice.silenced->selector, &notice.silenced->reason });
    if (notice.announcement) {
        shorten({ &notice.announcement->reason, &notice.announcement->ticket });
        for (AnnouncedLock& lock : notice.announcement->locks)
            shortenKeyField(lock.key);
    }
    return notice;
}

} // namespace lockscope
