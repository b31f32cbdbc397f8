// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

class QWidget;

namespace lockscope {

class ActionRegistry;
class Settings;

/// Connects the actions that work the same in every tab and on the Overview: Quit, themes, full screen, the list of
/// shortcuts and About. `owner` owns `registry`, and `settings` outlives `owner`.
void wireCommonActions(const ActionRegistry& registry, Settings& settings, QWidget* owner);

} // namespace lockscope
