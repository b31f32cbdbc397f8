// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/cautionbox.h"

#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "reports/cautiontext.h"

#include <QCheckBox>
#include <QLabel>
#include <QSignalBlocker>

namespace lockscope {

CautionBox::CautionBox(ReleaseCaution caution, QWidget* parent)
    : QWidget(parent)
    , m_caution(caution)
    , m_reason(new QLabel(this))
    , m_yes(new QCheckBox(this))
{
    const bool isNoLock = caution == ReleaseCaution::MayBeNoLock;
    setObjectName(isNoLock ? QStringLiteral("cautionNoLock") : QStringLiteral("cautionNoWayBack"));
    m_yes->setText(isNoLock ? tr("This key is a lock: force-release it any&way")
                            : tr("Force-release even thou&gh this cannot be undone"));
    makeParagraph(m_reason);
    makeBold(m_reason);
    addParts(flushLayout<QVBoxLayout>(this, 4), { m_reason, m_yes });
    hide();
    connect(m_yes, &QCheckBox::toggled, this, [this](bool yes) { Q_EMIT accepted(m_caution, yes); });
}

void CautionBox::show(const ReleaseReview& review)
{
    const QStringList reasons = review.finished() ? QStringList() : review.cautions(m_caution);
    m_reason->setText(cautionText(m_caution, reasons));
    const QSignalBlocker quiet(m_yes);
    m_yes->setChecked(review.isAccepted(m_caution));
    setVisible(!reasons.isEmpty());
}

} // namespace lockscope
