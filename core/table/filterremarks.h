// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <QStringList>

namespace lockscope {

/// One sentence for each valid term that could mean something else. Invalid terms are in LockFilter::errors().
[[nodiscard]] QStringList filterRemarks(const QString& text);

/// The remark on the first unquoted text term that begins like a misspelled field (`hodler:web-3`); empty if there is
/// none. Such a term is valid, so that saved filters keep their meaning, but a bulk release refuses it.
[[nodiscard]] QString misspelledFieldRemark(const QString& text);

} // namespace lockscope
