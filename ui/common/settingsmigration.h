// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/config/inifile.h"
#include "common/settings.h"

#include <QHash>

// The one migration of the settings. Pure functions, for any thread.

namespace lockscope {

/// The values that replace those which an earlier release has stored. Empty for a file of this release.
[[nodiscard]] QHash<Setting, QVariant> migratedSettings(const IniFile& stored);

/// The step for the list's columns. Bytes that are no layout are returned unchanged.
[[nodiscard]] QByteArray migratedLayout(const QByteArray& stored);

/// Whether only earlier releases use this `section/key`.
[[nodiscard]] bool isRetiredSetting(const QString& name);

} // namespace lockscope
