// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/announcementstrip.h"

#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "common/widgets/messagestrip.h"

#include <QCoreApplication>

namespace lockscope {

MessageStrip* makeAnnouncementStrip(QWidget* parent)
{
    auto* strip = new MessageStrip(parent);
    strip->setObjectName(QStringLiteral("announcements"));
    return strip;
}

void showAnnouncements(MessageStrip& strip, const QList<Announcement>& announcements)
{
    constexpr qsizetype mostEarlier = 3;
    constexpr int longestLine = 300;
    for (const Announcement& announcement : announcements) {
        if (isOwnAnnouncement(announcement))
            continue;
        const QStringList earlier = QString(strip.text() + u'\n' + strip.detail()).split(u'\n', Qt::SkipEmptyParts);
        const QString text = QCoreApplication::translate("lockscope::Announcements", "Announced at %1: %2")
                                 .arg(wallTimeText(announcement.receivedMs),
                                     displayText(announcementText(announcement).toUtf8(), longestLine));
        strip.showMessage(Tone::Info, text, earlier.mid(0, mostEarlier).join(u'\n'));
    }
}

} // namespace lockscope
