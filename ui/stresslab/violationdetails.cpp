// SPDX-License-Identifier: GPL-3.0-or-later
#include "stresslab/violationdetails.h"

#include "base/text/bytetext.h"
#include "common/figure.h"
#include "common/style/stylemetrics.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "lab/report/stresswording.h"

#include <QFontDatabase>
#include <QGridLayout>
#include <QLabel>

namespace lockscope {

namespace {

constexpr int violationTokenCharacters = 14; // its end has client and section in it

QLabel* makeValue()
{
    auto* label = new QLabel;
    label->setTextFormat(Qt::PlainText);
    label->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    return label;
}

} // namespace

ViolationDetails::ViolationDetails(QWidget* parent)
    : QWidget(parent)
    , m_title(new QLabel(this))
    , m_cause(new QLabel(this))
    , m_table(new QWidget(this))
{
    setAccessibleName(tr("Selected violation"));
    for (QLabel* label : { m_title, m_cause }) {
        makeParagraph(label);
    }
    QFont bold = boldFont(font());
    const std::array<QString, rowCount> names { tr("Client"), tr("Token"), tr("Requested"), tr("Entered"),
        tr("Lease expired"), tr("Left") };
    auto* grid = new QGridLayout(m_table);
    grid->setContentsMargins(0, controlSpacing, 0, 0);
    grid->setHorizontalSpacing(14);
    grid->setVerticalSpacing(3);
    grid->setColumnStretch(1, 1);
    grid->setColumnStretch(2, 1);
    for (int row = 0; row < rowCount; ++row) {
        m_names[size_t(row)] = new QLabel(names[size_t(row)]);
        m_names[size_t(row)]->setForegroundRole(QPalette::PlaceholderText);
        grid->addWidget(m_names[size_t(row)], row, 0);
        for (size_t side = 0; side < 2; ++side) {
            QLabel* value = m_values[side][size_t(row)] = makeValue();
            value->setAccessibleName(names[size_t(row)]);
            if (row == Who)
                value->setFont(bold);
            if (row == Token)
                value->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
            grid->addWidget(value, row, int(side) + 1);
        }
    }
    addParts(paddedLayout<QVBoxLayout>(this, { paneMargin, tightMargin, tightMargin, tightMargin }, 4),
        { m_title, m_cause, m_table, boxStretch() });
    show(nullptr);
}

void ViolationDetails::showParty(size_t side, const ViolationParty& party)
{
    auto& values = m_values[side];
    const QString dash = unknownFigure();
    const bool isKnown = party.client >= 0;
    const bool hasTimes = isKnown && party.entered > 0;
    values[Who]->setText(isKnown ? tr("%1, section %2").arg(party.client).arg(party.section) : tr("nobody"));
    const QString token = displayText(party.token);
    values[Token]->setText(token.isEmpty()            ? dash
            : token.size() > violationTokenCharacters ? QStringLiteral("…") + token.right(violationTokenCharacters)
                                                      : token);
    values[Token]->setToolTip(token);
    values[Asked]->setText(hasTimes ? m_scale.timeText(party.invoked) : dash);
    values[Entered]->setText(hasTimes ? m_scale.timeText(party.entered) : dash);
    const bool hasLease = hasTimes && party.leaseEnd < std::numeric_limits<qint64>::max();
    values[LeaseEnd]->setText(hasLease ? m_scale.timeText(party.leaseEnd) : hasTimes ? tr("never") : dash);
    values[Left]->setText(hasTimes && party.left >= 0 ? m_scale.timeText(party.left) : dash);
}

void ViolationDetails::show(const Violation* violation)
{
    m_table->setVisible(violation != nullptr);
    m_cause->setVisible(violation != nullptr);
    m_title->setForegroundRole(violation ? QPalette::WindowText : QPalette::PlaceholderText);
    m_title->setFont(boldFont(font(), violation != nullptr));
    if (!violation)
        return m_title->setText(tr("Select a violation to show it on the client timeline."));
    m_title->setText(violationTitle(violation->kind) + QStringLiteral(": ") + violationSentence(violation->kind));
    QString cause = tr("Cause: %1").arg(causeSentence(violation->cause));
    if (violation->culprit >= 0)
        cause += QLatin1Char(' ') + tr("The lock was deleted by client %1.").arg(violation->culprit);
    if (violation->until > violation->from)
        cause += QLatin1Char(' ')
            + tr("The violation lasted %1.").arg(lengthText((violation->until - violation->from) * m_scale.factor));
    m_cause->setText(cause);
    showParty(0, violation->first);
    showParty(1, violation->second);
}

} // namespace lockscope
