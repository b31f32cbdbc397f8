// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tab/windowcontext.h"

class QActionGroup;

namespace lockscope {

/// Presentation mode as one window keeps it: what would show tokens or hosts is closed, and rests until it is over.
class PresentationSwitch final : public QObject {
    Q_OBJECT
public:
    explicit PresentationSwitch(const WindowContext& context);

private:
    void follow();
    void closeWindows() const;

    const WindowContext m_context;
    QActionGroup* m_resting; // while it is off they are as their owners want them
};

} // namespace lockscope
