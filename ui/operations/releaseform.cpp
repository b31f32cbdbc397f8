// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/releaseform.h"

#include "common/widgets/boxlayouts.h"
#include "common/widgets/bytesview.h"
#include "common/widgets/formrow.h"
#include "operations/release/acttext.h"
#include "operations/typedconfirmation.h"

#include <QDoubleSpinBox>
#include <QFormLayout>
#include <QLabel>

namespace lockscope {

ReleaseForm::ReleaseForm(const LockRelease::Order& order, bool isBatch, bool needsCode, QWidget* parent)
    : QWidget(parent)
    , m_form(new QFormLayout(this))
    , m_reason(new QLineEdit(order.reason, this))
    , m_ticket(new QLineEdit(order.ticket, this))
{
    m_reason->setPlaceholderText(tr("for example: worker-3 crashed"));
    m_reason->setAccessibleName(tr("Reason"));
    m_ticket->setPlaceholderText(tr("optional, for example INC-118"));
    m_ticket->setAccessibleName(tr("Ticket"));
    m_form->setContentsMargins(0, 0, 0, 0);
    m_form->addRow(tr("&Reason (required):"), m_reason);
    m_form->addRow(tr("Tic&ket:"), m_ticket);
    if (isBatch) {
        m_rate = new QDoubleSpinBox(this);
        m_rate->setAccessibleName(tr("Rate limit in locks per second"));
        m_rate->setRange(0, 1000);
        m_rate->setDecimals(1);
        m_rate->setSpecialValueText(tr("no limit"));
        m_rate->setSuffix(tr(" locks/s"));
        m_rate->setValue(order.perSecond);
        m_form->addRow(tr("Rate li&mit:"), m_rate);
    }
    if (needsCode)
        addCodeRow();
    connect(m_reason, &QLineEdit::textChanged, this, &ReleaseForm::changed);
}

void ReleaseForm::addCodeRow()
{
    m_code = new TypedConfirmation(this);
    m_code->setAccessibleName(tr("Last four characters of the fingerprint"));
    m_code->setMaxLength(confirmationLength);
    m_code->setFont(fixedFont());
    m_code->setFixedWidth(m_code->fontMetrics().horizontalAdvance(u'0') * 2 * confirmationLength);
    m_codeHint = new QLabel(this);
    m_codeHint->setWordWrap(true);
    auto* row = addParts(new QHBoxLayout, { m_code, { m_codeHint, 1 } });
    auto* title = new QLabel(tr("Co&nfirm:"), this);
    title->setBuddy(m_code);
    m_form->addRow(title, row);
    connect(m_code, &QLineEdit::textChanged, this, &ReleaseForm::changed);
}

void ReleaseForm::showCodeOf(const ReleaseReview& review)
{
    if (!m_code)
        return;
    const QList<ForceReleaseTarget> targets = review.targets();
    if (targets.isEmpty()) // their fingerprint would be that of an empty text, and change once the lock has been read
        return m_codeHint->clear();
    const QString hint = targets.size() == 1
        ? tr("last four characters of %1")
        : tr("the last four characters of %1 (the combined fingerprint of these locks and their tokens)");
    m_codeHint->setText(hint.arg(confirmationFingerprint(targets)));
}

void ReleaseForm::setExpanded(bool isExpanded)
{
    showFormRow(m_form, m_ticket, isExpanded || !m_ticket->text().isEmpty());
    if (m_rate)
        showFormRow(m_form, m_rate, isExpanded);
}

void ReleaseForm::clearCode()
{
    if (m_code)
        m_code->clear();
}

void ReleaseForm::clearReason() { m_reason->clear(); }

void ReleaseForm::focusReason() { m_reason->setFocus(); }

LockRelease::Order ReleaseForm::order() const
{
    return { m_reason->text(), m_ticket->text(), m_rate ? m_rate->value() : 0 };
}

bool ReleaseForm::confirms(const ReleaseReview& review) const
{
    if (!m_code)
        return true;
    const QString expected = confirmationFingerprint(review.targets()).right(confirmationLength);
    return m_code->text().compare(expected, Qt::CaseInsensitive) == 0;
}

} // namespace lockscope
