// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/problemline.h"

#include "assessment/problemtext.h"
#include "assessment/results/leadtext.h"
#include "common/presentation.h"
#include "common/style/icons.h"
#include "common/urgencytone.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/plaintip.h"
#include "problemlines/rowfacts.h"
#include "problems/problemsubject.h"

#include <QPainter>
#include <QTextLayout>

namespace lockscope {

namespace {

constexpr int problemLinePadding = 8;
constexpr int lineBadgeIconSize = 14;

/// Returns the width of the text.
int paintLineText(QPainter& painter, const QRect& area, const QString& text, const QColor& color,
    Qt::TextElideMode elision = Qt::ElideRight, Qt::Alignment alignment = Qt::AlignLeft)
{
    const QString shown = painter.fontMetrics().elidedText(text, elision, area.width());
    painter.setPen(color);
    painter.drawText(area, int(alignment | Qt::AlignVCenter) | Qt::TextSingleLine, shown);
    return painter.fontMetrics().horizontalAdvance(shown);
}

void paintLineBox(QPainter& painter, const QRect& box, const QColor& ground, const QColor& border)
{
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(border);
    painter.setBrush(ground);
    painter.drawRoundedRect(QRectF(box).adjusted(0.5, 0.5, -0.5, -0.5), 4, 4);
    painter.setRenderHint(QPainter::Antialiasing, false);
}

/// All badges have one width, so that all sentences start at the same place.
QRect lineBadgeRect(const QRect& line, const QFontMetrics& metrics)
{
    const int widest = std::max({ metrics.horizontalAdvance(problemTitle(ProblemKind::Blocking, Urgency::Warning)),
        metrics.horizontalAdvance(problemTitle(ProblemKind::LeaseTooShort, Urgency::Warning)),
        metrics.horizontalAdvance(urgencyText(Urgency::WorthChecking)) });
    return { line.left() + problemLinePadding, line.top() + 3, widest + lineBadgeIconSize + 20,
        ProblemLine::heightFor(metrics) - 6 };
}

/// The area between the badge and the buttons.
QRect lineTextRect(const QRect& line, const QFontMetrics& metrics, const QList<ProblemLine::Button>& buttons)
{
    QRect area = line;
    area.setLeft(lineBadgeRect(line, metrics).right() + 12);
    if (!buttons.isEmpty())
        area.setRight(buttons.constLast().rect.left() - problemLinePadding);
    return area;
}

/// Lays the headline and the muted evidence out as one paragraph of at most `mostLines` lines.
void wrapLineText(QTextLayout& layout, const FindingRowText& text, int width, int mostLines)
{
    QTextOption option;
    option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    QTextCharFormat muted;
    muted.setForeground(currentColors().muted);
    layout.setText(text.headline + u"   " + text.evidence);
    layout.setTextOption(option);
    layout.setFormats({ { int(text.headline.size()), int(layout.text().size() - text.headline.size()), muted } });

    layout.beginLayout();
    for (int i = 0; i < mostLines; ++i) {
        QTextLine line = layout.createLine();
        if (!line.isValid())
            break;
        line.setLineWidth(width);
        line.setPosition({ 0, qreal(i * QFontMetrics(layout.font()).height()) });
    }
    layout.endLayout();
}

void paintLineBadge(QPainter& painter, const QRect& line, const QString& text, Tone tone)
{
    constexpr int iconSize = lineBadgeIconSize;
    const ThemeColors& colors = currentColors();
    const QRect badge = lineBadgeRect(line, painter.fontMetrics());

    paintLineBox(painter, badge, colors.ground(tone), colors.ground(tone));
    painter.drawPixmap(badge.left() + 6, badge.top() + (badge.height() - iconSize) / 2,
        tintedPixmap(tone == Tone::Neutral ? QStringLiteral("help") : toneIcon(tone), colors.tone(tone), iconSize,
            painter.device()->devicePixelRatioF()));
    paintLineText(painter, badge.adjusted(iconSize + 11, 0, 0, 0), text, colors.tone(tone));
}

} // namespace

FindingRowText ProblemLine::findingText() const
{
    if (!isFold()) {
        FindingRowText text = findingRowText(row, m_report, !Presentation::isOn());
        text.evidence = withQuietSince(text.evidence, row, group());
        return text;
    }

    constexpr qsizetype mostNamed = 10;
    QStringList subjects;
    for (const OutlineRow& one : folded.mid(0, mostNamed))
        subjects += one.problem ? problemSubject(*one.problem) : leadText(*one.lead, m_report).subject;
    return { Urgency::None, urgencyText(Urgency::WorthChecking), tr("%Ln leads", nullptr, int(folded.size())),
        subjects.join(u", "), isExpanded ? tr("Collapse") : tr("Expand") };
}

QString ProblemLine::explanation() const
{
    if (isFold()) {
        const FindingRowText text = findingText();
        return QStringList { text.badge, text.headline, text.evidence }.join(u'\n');
    }
    const QString text = findingRowExplanation(row, m_report, !Presentation::isOn());
    return QString(text + u'\n' + withQuietSince({}, row, group())).trimmed();
}

QString ProblemLine::details(const CommandTarget& target) const
{
    return isFold() ? QString() : findingRowDetails(row, m_report, !Presentation::isOn(), target);
}

LockSubject ProblemLine::subject() const
{
    if (row.problem)
        return subjectOfProblem(*row.problem);
    if (!row.lead)
        return {};
    return { .locks = { { row.lead->keys.value(0), row.place.first } },
        .pattern = row.lead->keys.size() == 1 ? QByteArray() : row.place.second };
}

QList<ProblemLine::Button> ProblemLine::buttons(const QRect& rect) const { return buttons(rect, findingText()); }

QList<ProblemLine::Button> ProblemLine::buttons(const QRect& rect, const FindingRowText& text) const
{
    if (isOutdated)
        return {};
    const bool releases = row.problem && isReleaseMainAction(*row.problem);
    QList<Button> all { { text.action, releases ? LockRequest::Action::Release : LockRequest::Action::History, {} } };
    if (row.problem && row.problem->kind == ProblemKind::LeaseTooShort)
        all.append({ tr("Test this lock"), LockRequest::Action::Test, {} });

    const int width = 13 * listWidget()->fontMetrics().horizontalAdvance(u'0');
    const int buttonHeight = heightFor(listWidget()->fontMetrics()) - 4;
    int right = rect.right();
    for (Button& button : all) {
        button.rect = QRect(right - problemLinePadding - width, rect.top() + 2, width, buttonHeight);
        right = button.rect.left();
    }
    return all;
}

int ProblemLine::wantedTextLines(const QRect& rect) const
{
    constexpr int mostTextLines = 4;
    QTextLayout layout({}, listWidget()->font());
    const FindingRowText text = findingText();
    const QRect area = lineTextRect(rect, listWidget()->fontMetrics(), buttons(rect, text));
    wrapLineText(layout, text, area.width(), mostTextLines);
    return std::max(layout.lineCount(), 1);
}

void ProblemLine::paint(QPainter& painter, const QRect& rect) const
{
    const ThemeColors& colors = currentColors();
    const FindingRowText text = findingText();
    painter.fillRect(rect, isSelected() ? colors.infoGround : colors.base);
    paintLineBadge(painter, rect, text.badge, isOutdated ? Tone::Neutral : urgencyTone(text.urgency));

    const QList<Button> all = buttons(rect, text);
    for (const Button& button : all) {
        paintLineBox(painter, button.rect, colors.alternate, colors.border);
        paintLineText(painter, button.rect, button.text,
            button.action == LockRequest::Action::Release ? colors.danger : colors.text, Qt::ElideRight,
            Qt::AlignHCenter);
    }

    const QRect area = lineTextRect(rect, listWidget()->fontMetrics(), all);
    const QColor color = isOutdated ? colors.muted : colors.text;
    if (textLines > 1) {
        QTextLayout layout({}, painter.font());
        wrapLineText(layout, text, area.width(), textLines);
        painter.setPen(color);
        layout.draw(&painter, area.topLeft() + QPoint(0, 5));
    } else {
        // A lead's headline is a key, which must leave room for the facts.
        const int room
            = std::max(area.width() / 2, area.width() - 12 - painter.fontMetrics().horizontalAdvance(text.evidence));
        const int width = row.lead ? paintLineText(painter, { area.topLeft(), QSize(room, area.height()) },
                              text.headline, color, Qt::ElideMiddle)
                                   : paintLineText(painter, area, text.headline, color);
        paintLineText(painter, area.adjusted(width + 12, 0, 0, 0), text.evidence, colors.muted);
    }

    const QListWidget* list = listWidget();
    if (list->hasFocus() && list->currentItem() == this && list->window()->testAttribute(Qt::WA_KeyboardFocusChange))
        paintLineBox(painter, rect, Qt::transparent, colors.accent);
}

QVariant ProblemLine::data(int role) const
{
    switch (role) {
    case Qt::DisplayRole:
        return findingText().headline;
    case Qt::AccessibleTextRole:
        return explanation();
    case Qt::ToolTipRole:
        return plainTip(explanation());
    default:
        return {};
    }
}

} // namespace lockscope
