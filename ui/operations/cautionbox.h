// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/release/releasereview.h"

#include <QWidget>

class QCheckBox;
class QLabel;

namespace lockscope {

/// Something that the operator has to say yes to besides the act itself: why, and a box to tick. Hidden where it does
/// not apply.
class CautionBox final : public QWidget {
    Q_OBJECT
public:
    CautionBox(ReleaseCaution caution, QWidget* parent);
    void show(const ReleaseReview& review);

Q_SIGNALS:
    void accepted(lockscope::ReleaseCaution caution, bool accepted);

private:
    const ReleaseCaution m_caution;
    QLabel* m_reason;
    QCheckBox* m_yes;
};

} // namespace lockscope
