// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/actionregistry.h"

#include <QWidget>

namespace lockscope {

class MessageStrip;
class PageList;
class Session;
class Settings;

/// What the controls of one tab share. All of it outlives them.
struct WindowContext {
    QWidget* window; ///< the tab; parent of dialogs
    Session& session;
    const ActionRegistry& registry;
    PageList& pages;
    Settings& settings;
    MessageStrip& notice; ///< results and answers; only a success leaves by itself
    QString auditFile; ///< empty: the standard place
};

} // namespace lockscope
