// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/announcement.h"

class QWidget;

namespace lockscope {

class MessageStrip;

/// A strip for showAnnouncements(), owned by `parent`. Presentation mode clears it.
[[nodiscard]] MessageStrip* makeAnnouncementStrip(QWidget* parent);
/// Shows the latest action of another operator, with the few before it while the strip stays open. GUI thread.
void showAnnouncements(MessageStrip& strip, const QList<Announcement>& announcements);

} // namespace lockscope
