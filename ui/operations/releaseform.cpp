// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/releaseform.h"

#include "common/widgets/boxlayouts.h"
#include "common/widgets/bytesview.h"
#include "common/widgets/formrow.h"
#include "common/widgets/labels.h"
#include "operations/typedconfirmation.h"

#include <QDoubleSpinBox>
#include <QFormLayout>
#include <QLabel>

namespace lockscope {

ReleaseForm::ReleaseForm(const LockRelease::Order& order, bool isBatch, bool isProduction, QWidget* parent)
    : QWidget(parent)
    , m_challenge(isProduction)
    , m_form(new QFormLayout(this))
    , m_reason(new QLineEdit(order.reason, this))
    , m_codeRow(new QWidget(this))
    , m_code(new TypedConfirmation(m_codeRow))
    , m_codeHint(textLabel({}, m_codeRow))
    , m_ticket(new QLineEdit(order.ticket, this))
{
    m_reason->setPlaceholderText(tr("for example: worker-3 crashed"));
    m_reason->setAccessibleName(tr("Reason"));
    m_ticket->setPlaceholderText(tr("optional, for example INC-118"));
    m_ticket->setAccessibleName(tr("Ticket"));
    m_form->setContentsMargins(0, 0, 0, 0);
    m_form->addRow(tr("&Reason (required):"), m_reason);
    addCodeRow();
    m_form->addRow(tr("Tic&ket:"), m_ticket);
    if (isBatch) {
        m_rate = new QDoubleSpinBox(this);
        m_rate->setAccessibleName(tr("Rate limit in locks per second"));
        m_rate->setObjectName(QStringLiteral("rateLimit"));
        m_rate->setRange(0, 1000);
        m_rate->setDecimals(1);
        m_rate->setSpecialValueText(tr("no limit"));
        m_rate->setSuffix(tr(" locks/s"));
        m_rate->setValue(order.perSecond);
        m_form->addRow(tr("Rate li&mit:"), m_rate);
    }
    connect(m_reason, &QLineEdit::textChanged, this, &ReleaseForm::changed);
}

void ReleaseForm::addCodeRow()
{
    constexpr int codeCharacters = 15;
    m_code->setFont(fixedFont());
    m_code->setFixedWidth(m_code->fontMetrics().horizontalAdvance(u'0') * codeCharacters);
    m_codeHint->setObjectName(QStringLiteral("challenge"));
    addParts(flushLayout<QHBoxLayout>(m_codeRow), { m_code, { m_codeHint, 1 } });
    auto* title = new QLabel(tr("Co&nfirm:"), this);
    title->setBuddy(m_code);
    m_form->addRow(title, m_codeRow);
    connect(m_code, &QLineEdit::textChanged, this, &ReleaseForm::changed);
}

void ReleaseForm::follow(const ReleaseReview& review, const ReleaseTally& tally)
{
    m_challenge.follow(review, tally, !m_code->text().isEmpty());
    const ReleaseChallenge::Kind kind = m_challenge.kind();
    showFormRow(m_form, m_codeRow, kind != ReleaseChallenge::Kind::None);

    const QString hint
        = kind == ReleaseChallenge::Kind::Count ? tr("Type the count: %1") : tr("Type this part of the key: %1");
    m_codeHint->setText(hint.arg(m_challenge.answer()));
    m_code->setAccessibleName(m_codeHint->text());
}

void ReleaseForm::setExpanded(bool isExpanded)
{
    // With all options, or a list of locks, a low screen has no room for labels above their fields.
    m_form->setRowWrapPolicy(isExpanded || m_rate ? QFormLayout::DontWrapRows : QFormLayout::WrapAllRows);
    showFormRow(m_form, m_ticket, isExpanded || !m_ticket->text().isEmpty());
    if (m_rate)
        showFormRow(m_form, m_rate, isExpanded);
}

void ReleaseForm::clearCode() { m_code->clear(); }

void ReleaseForm::clearReason() { m_reason->clear(); }

void ReleaseForm::focusReason() { m_reason->setFocus(); }

LockRelease::Order ReleaseForm::order() const
{
    return { m_reason->text(), m_ticket->text(), m_rate ? m_rate->value() : 0 };
}

bool ReleaseForm::isConfirmed() const { return m_challenge.accepts(m_code->text()); }

} // namespace lockscope
