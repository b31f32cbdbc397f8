// SPDX-License-Identifier: GPL-3.0-or-later
#include "doctor/findingcard.h"

#include "common/clipboard.h"
#include "common/lockactionbar.h"
#include "common/style/icons.h"
#include "common/style/stylemetrics.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/viewsetup.h"
#include "reports/doctorreporttext.h"

#include <QFontDatabase>
#include <QKeyEvent>
#include <QLabel>
#include <QPainter>
#include <QToolButton>

namespace lockscope {

namespace {

constexpr int findingIconSize = 18;

} // namespace

Tone severityTone(Severity severity)
{
    switch (severity) {
    case Severity::Ok:
        return Tone::Positive;
    case Severity::Info:
        return Tone::Info;
    case Severity::Warning:
        return Tone::Warning;
    case Severity::Serious:
        return Tone::Danger;
    case Severity::Unknown:
        break;
    }
    return Tone::Neutral;
}

QString severityIcon(Severity severity)
{
    switch (severity) {
    case Severity::Ok:
        return QStringLiteral("check");
    case Severity::Info:
        return QStringLiteral("info");
    case Severity::Warning:
        return QStringLiteral("warning");
    case Severity::Serious:
        return QStringLiteral("danger");
    case Severity::Unknown:
        break;
    }
    return QStringLiteral("help");
}

FindingCard::FindingCard(const Finding& finding, bool showNodes, QWidget* parent)
    : QFrame(parent)
    , m_finding(finding)
    , m_icon(new QLabel(this))
{
    setFocusPolicy(Qt::StrongFocus);
    setAccessibleName(severityTitle(finding.severity) + QStringLiteral(": ") + finding.title);
    setAccessibleDescription(
        QStringList { finding.evidence, finding.why, finding.mend, finding.commands.join(QLatin1Char('\n')) }.join(
            QLatin1Char('\n')));
    auto* texts = spacedLayout<QVBoxLayout>(isCompact() ? 1 : 6);
    texts->addWidget(buildTitle(showNodes));
    if (isCompact()) {
        QLabel* evidence = textLabel(finding.evidence);
        evidence->setForegroundRole(QPalette::PlaceholderText);
        texts->addWidget(evidence);
    } else {
        texts->addWidget(buildDetails());
    }
    if (finding.check == "ttl" && finding.severity == Severity::Warning) {
        auto* actions = new LockActionBar(this);
        actions->setSubject({ {}, QStringLiteral("state:no_ttl") });
        actions->setOffersRelease(false); // the card names no locks; Show selects them in the list
        actions->takeKeysOf(this);
        texts->addWidget(actions, 0, Qt::AlignLeading);
    }
    addParts(paddedLayout<QHBoxLayout>(this,
                 { tightMargin, isCompact() ? controlSpacing : paneMargin, tightMargin,
                     isCompact() ? controlSpacing : paneMargin },
                 12),
        { { m_icon, 0, Qt::AlignTop }, { texts, 1 } });
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    updateIcon();
}

QWidget* FindingCard::buildDetails()
{
    auto* details = new QWidget(this);
    auto* texts = flushLayout<QVBoxLayout>(details, 6);
    texts->addWidget(textLabel(m_finding.evidence));
    addText(texts, tr("Why it matters"), m_finding.why);
    addText(texts, tr("How to fix it"), m_finding.mend);
    if (!m_finding.commands.isEmpty())
        texts->addWidget(buildCommands());
    addText(texts, tr("Learn more"), m_finding.source);
    return details;
}

QWidget* FindingCard::buildTitle(bool showNodes)
{
    auto* row = new QWidget(this);
    QLabel* title = textLabel(m_finding.title);
    QFont font = title->font();
    font.setWeight(isCompact() ? QFont::Normal : QFont::DemiBold);
    if (!isCompact())
        font.setPointSizeF(font.pointSizeF() * 1.08);
    title->setFont(font);
    auto* layout = flushLayout<QHBoxLayout>(row, 12);
    layout->addWidget(title, 3);
    if (showNodes && !m_finding.nodes.isEmpty()) {
        QLabel* nodes = textLabel(m_finding.nodes.join(QStringLiteral(", ")));
        nodes->setForegroundRole(QPalette::PlaceholderText);
        nodes->setAlignment(Qt::AlignRight | Qt::AlignTop);
        layout->addWidget(nodes, 2);
    }
    return row;
}

void FindingCard::addText(QVBoxLayout* layout, const QString& heading, const QString& text)
{
    if (text.isEmpty())
        return;
    auto* row = new QWidget(this);
    auto* columns = flushLayout<QHBoxLayout>(row, 10);
    QLabel* label = mutedLabel(heading);
    const QStringList headings { tr("Why it matters"), tr("How to fix it"), tr("Learn more") };
    int width = 0;
    for (const QString& each : headings)
        width = qMax(width, label->fontMetrics().horizontalAdvance(each));
    label->setFixedWidth(width + 4);
    addParts(columns, { { label, 0, Qt::AlignTop }, { textLabel(text), 1 } });
    layout->addWidget(row);
}

QWidget* FindingCard::buildCommands()
{
    auto* box = new QFrame(this);
    box->setAutoFillBackground(true);
    box->setBackgroundRole(QPalette::AlternateBase);
    box->setObjectName(QStringLiteral("commands"));
    QLabel* text = textLabel(m_finding.commands.join(QLatin1Char('\n')));
    text->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    text->setAccessibleName(tr("Commands to fix it"));
    auto* copy = new QToolButton(box);
    copy->setIcon(themedIcon(QStringLiteral("copy")));
    copy->setText(tr("Copy"));
    copy->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    copy->setToolTip(tr("Copy the commands for use in redis-cli"));
    copy->setAccessibleName(tr("Copy the commands for this finding: %1").arg(m_finding.title));
    connect(copy, &QToolButton::clicked, this, &FindingCard::copyCommands);
    addParts(paddedLayout<QHBoxLayout>(box, { paneMargin, controlSpacing, controlSpacing, controlSpacing }),
        { { text, 1 }, { copy, 0, Qt::AlignTop } });
    return box;
}

void FindingCard::copyCommands() const
{
    const QString commands = m_finding.commands.join(QLatin1Char('\n'));
    copyText(commands.isEmpty() ? m_finding.title + QStringLiteral(": ") + m_finding.evidence : commands);
}

void FindingCard::paintEvent(QPaintEvent* /*event*/)
{
    const ThemeColors& colors = currentColors();
    QPainter painter(this);
    painter.fillRect(0, 0, width(), 1, colors.border);
    if (!hasFocus())
        return;

    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(colors.link, 2));
    painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), controlRadius, controlRadius);
}

void FindingCard::changeEvent(QEvent* event)
{
    QFrame::changeEvent(event);
    if (event->type() == QEvent::PaletteChange)
        updateIcon();
}

void FindingCard::focusInEvent(QFocusEvent* event)
{
    QFrame::focusInEvent(event);
    update();
}

void FindingCard::focusOutEvent(QFocusEvent* event)
{
    QFrame::focusOutEvent(event);
    update();
}

void FindingCard::keyPressEvent(QKeyEvent* event)
{
    if (event->matches(QKeySequence::Copy))
        copyCommands();
    else
        QFrame::keyPressEvent(event);
}

void FindingCard::updateIcon()
{
    const Tone tone = severityTone(m_finding.severity);
    const ThemeColors& colors = currentColors();
    m_icon->setPixmap(tintedPixmap(severityIcon(m_finding.severity),
        tone == Tone::Neutral ? colors.muted : colors.tone(tone), findingIconSize, devicePixelRatioF()));
}

} // namespace lockscope
