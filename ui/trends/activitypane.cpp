// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/activitypane.h"

#include "common/figure.h"
#include "common/style/stylemetrics.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/elidedlabel.h"
#include "common/widgets/labels.h"
#include "common/widgets/viewsetup.h"
#include "trends/groupmetricsmodel.h"
#include "trends/groupmetricsview.h"

#include <QComboBox>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>

#include <optional>

namespace lockscope {

namespace {

std::optional<ActivityPane::Request> activityRequestOf(const QKeyEvent& event)
{
    using Request = ActivityPane::Request;
    if (event.key() == Qt::Key_Escape)
        return Request::Leave;
    if (event.key() == Qt::Key_Delete)
        return Request::Release;
    if (event.key() == Qt::Key_H && event.modifiers() == Qt::ControlModifier)
        return Request::ShowHolder;
    return event.matches(QKeySequence::SelectAll) ? std::optional(Request::SelectAll) : std::nullopt;
}

} // namespace

ActivityPane::ActivityPane(QWidget* parent)
    : QWidget(parent)
    , m_groups(new GroupMetricsModel(this))
    , m_header(new QWidget(this))
    , m_count(mutedLabel({}, m_header))
    , m_note(new ElidedLabel(m_header))
    , m_period(new QComboBox(m_header))
    , m_view(new GroupMetricsView(*m_groups, this))
{
    setObjectName(QStringLiteral("activityPane"));
    m_groups->setParent(m_view); // so that it outlives the view's destructor
    buildHeader();
    m_view->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    addParts(flushLayout<QVBoxLayout>(this, 0), { m_header, { m_view, 1 } });
    followRows();
}

void ActivityPane::buildHeader()
{
    m_period->setObjectName(QStringLiteral("activityPeriod"));
    m_period->setAccessibleName(tr("Activity period"));
    // In the order of ActivityPeriod.
    m_period->addItems({ tr("Last 2 minutes"), tr("Last 15 minutes"), tr("Last 2 hours"), tr("Last 24 hours") });
    m_period->setFrame(false);
    keepFromWheel(m_period);
    connect(m_period, &QComboBox::currentIndexChanged, this, &ActivityPane::periodChanged);

    m_header->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    addParts(paddedLayout<QHBoxLayout>(m_header, { controlSpacing, tightMargin, controlSpacing, fineMargin }, 8),
        { m_count, { m_note, 1 }, m_period });
}

void ActivityPane::setTable(const ActivityTable& table, const ActivitySearch& search)
{
    m_groups->setTable(table, search);
    followRows();
}

void ActivityPane::setSearch(const ActivitySearch& search)
{
    m_groups->setSearch(search);
    followRows();
}

void ActivityPane::followRows()
{
    m_view->horizontalHeader()->viewport()->update(); // the time axis
    setFigureAmongWords(m_count, countText());
    const QString note
        = m_groups->table().isIncomplete ? tr("Incomplete: some holds may have been missed.") : QString();
    if (note != m_note->text())
        m_note->setText(note);
}

QString ActivityPane::countText() const
{
    const auto active = int(m_groups->activeCount());
    if (active == 0)
        return m_groups->table().observedMs == 0 ? tr("Not observed") : tr("No acquisitions seen");
    if (m_groups->rowCount() < active)
        return tr("Matching groups: %1 of %2").arg(QString::number(m_groups->rowCount()), QString::number(active));
    return active == 1 ? tr("1 group") : tr("%1 groups").arg(active);
}

void ActivityPane::setPeriod(ActivityPeriod period) { m_period->setCurrentIndex(int(period)); }

ActivityPeriod ActivityPane::period() const { return ActivityPeriod(m_period->currentIndex()); }

void ActivityPane::focusRows() { m_view->setFocus(Qt::OtherFocusReason); }

bool ActivityPane::event(QEvent* event)
{
    if (event->type() == QEvent::Show)
        Q_EMIT shown();

    const bool isKey = event->type() == QEvent::ShortcutOverride || event->type() == QEvent::KeyPress;
    const std::optional<Request> request = isKey ? activityRequestOf(*static_cast<QKeyEvent*>(event)) : std::nullopt;
    if (!request)
        return QWidget::event(event);

    event->accept();
    if (event->type() == QEvent::KeyPress) {
        const int row = m_view->hasFocus() ? m_view->currentIndex().row() : -1;
        Q_EMIT requested(*request, m_groups->rows().value(row).group.place);
    }
    return true;
}

} // namespace lockscope
