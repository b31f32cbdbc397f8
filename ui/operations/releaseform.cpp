// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/releaseform.h"

#include "common/widgets/boxlayouts.h"
#include "common/widgets/bytesview.h"
#include "common/widgets/labels.h"
#include "operations/typedconfirmation.h"

#include <QDoubleSpinBox>
#include <QGridLayout>
#include <QLabel>

#include <algorithm>

namespace lockscope {

ReleaseForm::ReleaseForm(const LockRelease::Order& order, bool isBatch, bool isProduction, QWidget* parent)
    : QWidget(parent)
    , m_challenge(isProduction)
    , m_grid(new QGridLayout(this))
    , m_reasonTitle(new QLabel(tr("&Reason (required):"), this))
    , m_reason(new QLineEdit(order.reason, this))
    , m_codeRow(new QWidget(this))
    , m_codeTitle(new QLabel(tr("Co&nfirm:"), this))
    , m_code(new TypedConfirmation(m_codeRow))
    , m_codeHint(textLabel({}, m_codeRow))
    , m_ticketTitle(new QLabel(tr("Tic&ket:"), this))
    , m_ticket(new QLineEdit(order.ticket, this))
{
    m_reason->setPlaceholderText(tr("for example: worker-3 crashed"));
    m_reason->setAccessibleName(tr("Reason"));
    m_reasonTitle->setBuddy(m_reason);
    m_ticket->setPlaceholderText(tr("optional, for example INC-118"));
    m_ticket->setAccessibleName(tr("Ticket"));
    m_ticketTitle->setBuddy(m_ticket);
    buildCode();
    if (isBatch) {
        buildRate(order.perSecond);
        reserveCodeRow();
    }

    m_grid->setContentsMargins(0, 0, 0, 0);
    m_grid->setColumnStretch(1, 1);
    placeFields(false);
    connect(m_reason, &QLineEdit::textChanged, this, &ReleaseForm::changed);
}

void ReleaseForm::buildCode()
{
    constexpr int codeCharacters = 15;
    m_code->setFont(fixedFont());
    m_code->setFixedWidth(m_code->fontMetrics().horizontalAdvance(u'0') * codeCharacters);
    m_codeHint->setObjectName(QStringLiteral("challenge"));
    m_codeTitle->setBuddy(m_code);
    addParts(flushLayout<QHBoxLayout>(m_codeRow), { m_code, { m_codeHint, 1 } });
    connect(m_code, &QLineEdit::textChanged, this, &ReleaseForm::changed);
}

void ReleaseForm::buildRate(double perSecond)
{
    m_rate = new QDoubleSpinBox(this);
    m_rate->setAccessibleName(tr("Rate limit in locks per second"));
    m_rate->setObjectName(QStringLiteral("rateLimit"));
    m_rate->setRange(0, 1000);
    m_rate->setDecimals(1);
    m_rate->setSpecialValueText(tr("no limit"));
    m_rate->setSuffix(tr(" locks/s"));
    m_rate->setValue(perSecond);
    m_rateTitle = new QLabel(tr("Rate li&mit:"), this);
    m_rateTitle->setBuddy(m_rate);
}

// The count comes and goes with the check boxes, and must move neither the list nor the buttons.
void ReleaseForm::reserveCodeRow()
{
    m_codeHint->setWordWrap(false);
    for (QWidget* part : { static_cast<QWidget*>(m_codeTitle), m_codeRow }) {
        QSizePolicy policy = part->sizePolicy();
        policy.setRetainSizeWhenHidden(true);
        part->setSizePolicy(policy);
    }
}

void ReleaseForm::placeFields(bool areTitlesAbove)
{
    m_areTitlesAbove = areTitlesAbove;
    int row = 0;
    const auto place = [&](QWidget* title, QWidget* field) {
        const int columns = areTitlesAbove ? 2 : 1;
        m_grid->removeWidget(title);
        m_grid->removeWidget(field);
        m_grid->addWidget(title, areTitlesAbove ? row++ : row, 0, 1, columns);
        m_grid->addWidget(field, row++, areTitlesAbove ? 0 : 1, 1, columns);
    };

    place(m_reasonTitle, m_reason);
    place(m_codeTitle, m_codeRow);
    place(m_ticketTitle, m_ticket);
    if (m_rate)
        place(m_rateTitle, m_rate);
}

void ReleaseForm::follow(const ReleaseReview& review, const ReleaseTally& tally)
{
    m_challenge.follow(review, tally, !m_code->text().isEmpty());
    const ReleaseChallenge::Kind kind = m_challenge.kind();
    const QString hint
        = kind == ReleaseChallenge::Kind::Count ? tr("Type the count: %1") : tr("Type this part of the key: %1");
    m_codeHint->setText(hint.arg(m_challenge.answer()));
    m_code->setAccessibleName(m_codeHint->text());

    m_codeTitle->setVisible(kind != ReleaseChallenge::Kind::None);
    m_codeRow->setVisible(kind != ReleaseChallenge::Kind::None);
}

void ReleaseForm::setExpanded(bool isExpanded)
{
    // With all options, or a list of locks, a low screen has no room for titles above their fields.
    if (const bool areTitlesAbove = !isExpanded && !m_rate; areTitlesAbove != m_areTitlesAbove)
        placeFields(areTitlesAbove);

    const bool showsTicket = isExpanded || !m_ticket->text().isEmpty();
    m_ticketTitle->setVisible(showsTicket);
    m_ticket->setVisible(showsTicket);
    if (m_rate) {
        m_rateTitle->setVisible(isExpanded);
        m_rate->setVisible(isExpanded);
    }
}

QString ReleaseForm::missing() const
{
    if (m_reason->text().trimmed().isEmpty())
        return tr("Type a reason.");
    if (isConfirmed())
        return {};
    return m_challenge.kind() == ReleaseChallenge::Kind::Count ? tr("Type the count.") : tr("Type part of the key.");
}

int ReleaseForm::widestMissing() const
{
    int widest = 0;
    for (const QString& text : { tr("Type a reason."), tr("Type the count."), tr("Type part of the key.") })
        widest = std::max(widest, fontMetrics().size(0, text).width());
    return widest;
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
