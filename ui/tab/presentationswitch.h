// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tab/windowcontext.h"

class QActionGroup;

namespace lockscope {

class BannerArea;

/// Presentation mode in one tab: closes and disables what would show tokens or hosts, and reopens the page and the
/// panel afterwards. GUI thread.
class PresentationSwitch final : public QObject {
    Q_OBJECT
public:
    PresentationSwitch(const WindowContext& context, BannerArea& banners);

private:
    void follow();
    void showNotice();
    void closeWindows() const;

    const WindowContext m_context;
    QActionGroup* m_resting; // while it is off they are as their owners want them
    MessageStrip* m_notice;
    // The state before the mode was turned on.
    ActionId m_page = ActionId::FocusTable;
    bool m_wasTracing = false;
};

} // namespace lockscope
