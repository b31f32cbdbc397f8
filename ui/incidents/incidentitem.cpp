// SPDX-License-Identifier: GPL-3.0-or-later
#include "incidents/incidentitem.h"

#include "common/locktext.h"
#include "common/presentation.h"
#include "common/style/theme.h"
#include "common/widgets/labels.h"
#include "common/widgets/plaintip.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QPainter>
#include <QPixmapCache>

namespace lockscope {

namespace {

/// A row without a mark gets a transparent one, so that all times are aligned.
QPixmap newEntryMark(const QColor& color, qreal pixelRatio)
{
    constexpr int size = 10;
    const QString name = QStringLiteral("new entry %1 %2").arg(color.rgba()).arg(pixelRatio);
    QPixmap mark;
    if (QPixmapCache::find(name, &mark))
        return mark;

    mark = QPixmap(QSize(size, size) * pixelRatio);
    mark.setDevicePixelRatio(pixelRatio);
    mark.fill(Qt::transparent);
    QPainter painter(&mark);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    painter.drawEllipse(1, 1, size - 2, size - 2);
    painter.end();
    QPixmapCache::insert(name, mark);
    return mark;
}

} // namespace

CardContext shownTimelineContext(const ProblemReport& report)
{
    return { .now = steadyNow(),
        .disclosure = Presentation::isOn() ? Disclosure::Nothing : Disclosure::Fingerprints,
        .report = &report,
        .isForWindow = true };
}

IncidentItem::IncidentItem(QTreeWidget* list, const ProblemReport& report)
    : QTreeWidgetItem(list)
    , m_report(report)
{
}

void IncidentItem::setEntry(const TimelineEntry& entry)
{
    m_entry = entry;
    m_heading.clear();
    m_row.reset();
    if (const Qt::ItemFlags wanted = Qt::ItemIsEnabled | Qt::ItemIsSelectable; flags() != wanted)
        setFlags(wanted);
}

void IncidentItem::setHeading(const QString& heading)
{
    m_entry = TimelineEntry();
    m_heading = heading;
    m_row.reset();
    if (flags() != Qt::NoItemFlags)
        setFlags(Qt::NoItemFlags);
}

const TimelineRow& IncidentItem::row() const
{
    if (!m_row)
        m_row = timelineRow(m_entry, shownTimelineContext(m_report), QDateTime::currentMSecsSinceEpoch());
    return *m_row;
}

QVariant IncidentItem::data(int column, int role) const
{
    const bool hasMark = column == IncidentTime && m_entry.isNew;
    if (role == Qt::DisplayRole)
        return cellText(column);
    if (role == Qt::ForegroundRole)
        return QBrush(cellColor(column));
    if (role == Qt::FontRole && isHeading())
        return boldFont(treeWidget()->font());
    if (role == Qt::TextAlignmentRole && column == IncidentDuration)
        return (Qt::AlignRight | Qt::AlignVCenter).toInt();
    if (role == Qt::DecorationRole && column == IncidentTime)
        return newEntryMark(
            hasMark ? currentColors().info : QColor(Qt::transparent), treeWidget()->devicePixelRatioF());
    if ((role == Qt::ToolTipRole || role == Qt::AccessibleDescriptionRole) && hasMark)
        return QCoreApplication::translate("lockscope::IncidentsPage", "New since your last visit");
    if (role == Qt::ToolTipRole && column == IncidentSentence && !isHeading())
        return plainTip(row().sentence);
    return QTreeWidgetItem::data(column, role);
}

QString IncidentItem::cellText(int column) const
{
    if (isHeading() || m_entry.atMs == 0)
        return column == IncidentTime ? m_heading : QString();

    switch (column) {
    case IncidentTime:
        return timelineTimeText(m_entry);
    case IncidentTitle:
        return row().event;
    case IncidentSentence:
        return row().sentence;
    default:
        return row().duration;
    }
}

QColor IncidentItem::cellColor(int column) const
{
    const ThemeColors& colors = currentColors();
    if (isHeading() || m_entry.isConnected() || column == IncidentTime || column == IncidentDuration)
        return colors.muted;

    const bool isTrouble = column == IncidentTitle && row().tone >= CardTone::Warning;
    return isTrouble ? colors.tone(toneOfCard(row().tone)) : colors.text;
}

} // namespace lockscope
