// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/leadrow.h"

#include "assessment/results/leadtext.h"
#include "common/widgets/elidedlabel.h"
#include "common/widgets/plaintip.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QToolButton>

namespace lockscope {

LeadRow::LeadRow(QWidget* parent)
    : QWidget(parent)
    , m_subject(new ElidedLabel(this))
    , m_facts(new ElidedLabel(this))
    , m_history(new QToolButton(this))
{
    auto* kind = new QLabel(tr("Unverified"), this);
    kind->setForegroundRole(QPalette::PlaceholderText);
    m_subject->setObjectName(QStringLiteral("leadSubject"));
    m_subject->setElideMode(Qt::ElideMiddle);
    m_facts->setObjectName(QStringLiteral("leadFacts"));
    m_facts->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_facts->setMuted(true);
    m_history->setText(tr("History"));
    m_history->setAutoRaise(true);
    m_history->setFixedHeight(m_facts->sizeHint().height() + 2);
    connect(m_history, &QToolButton::clicked, this,
        [this] { sendLockRequest(*this, LockRequest::Action::History, m_locks); });
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(10, 1, 8, 2);
    row->setSpacing(10);
    row->addWidget(kind);
    row->addWidget(m_subject);
    row->addWidget(m_facts, 1);
    row->addWidget(m_history);
}

void LeadRow::showLead(const GroupSummary& lead, const ProblemReport& report)
{
    const LeadText text = leadText(lead, report);
    m_subject->setText(text.subject);
    m_facts->setText(text.facts);
    m_facts->setToolTip(plainTip(QStringList { text.facts, text.innocent, text.decision }.join(u'\n')));
    m_locks = { .locks = { { lead.keys.value(0), lead.database } },
        .pattern = lead.keys.size() == 1 ? QByteArray() : lead.glob };
    m_history->setAccessibleName(m_history->text() + u' ' + text.subject);
    setAccessibleName(tr("Unverified: %1. %2").arg(text.subject, text.facts));
    setAccessibleDescription(text.innocent + u' ' + text.decision);
}

// A long key must leave room for the facts.
void LeadRow::resizeEvent(QResizeEvent*) { m_subject->setMaximumWidth(width() / 3); }

} // namespace lockscope
