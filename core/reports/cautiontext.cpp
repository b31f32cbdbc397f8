// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/cautiontext.h"

#include <QCoreApplication>

namespace lockscope {

QString cautionText(ReleaseCaution caution, const QStringList& reasons)
{
    if (reasons.isEmpty())
        return {};
    const char* sentence = caution == ReleaseCaution::MayBeNoLock
        ? QT_TRANSLATE_NOOP("lockscope::ReleaseReview", "Possibly not a lock: %1.")
        : QT_TRANSLATE_NOOP("lockscope::ReleaseReview", "This release cannot be undone: %1.");
    return QCoreApplication::translate("lockscope::ReleaseReview", sentence).arg(reasons.join(QStringLiteral("; ")));
}

} // namespace lockscope
