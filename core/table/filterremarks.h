// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <QStringList>

namespace lockscope {

/// One sentence for each valid term that could mean something else. Invalid terms are in LockFilter::errors().
[[nodiscard]] QStringList filterRemarks(const QString& text);

} // namespace lockscope
