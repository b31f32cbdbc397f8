// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/cautionbox.h"

#include "reports/cautiontext.h"

#include <QCheckBox>
#include <QLabel>
#include <QSignalBlocker>
#include <QVBoxLayout>

namespace lockscope {

CautionBox::CautionBox(ReleaseCaution caution, QWidget* parent)
    : QWidget(parent)
    , m_caution(caution)
    , m_reason(new QLabel(this))
    , m_yes(new QCheckBox(this))
{
    const bool isNoLock = caution == ReleaseCaution::MayBeNoLock;
    setObjectName(isNoLock ? QStringLiteral("cautionNoLock") : QStringLiteral("cautionNoWayBack"));
    m_yes->setText(
        isNoLock ? tr("This key is a lock: release it any&way") : tr("Release even thou&gh this cannot be undone"));
    m_reason->setWordWrap(true);
    m_reason->setTextFormat(Qt::PlainText);
    QFont bold = m_reason->font();
    bold.setBold(true);
    m_reason->setFont(bold);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(4);
    layout->addWidget(m_reason);
    layout->addWidget(m_yes);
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
