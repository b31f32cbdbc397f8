// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/bannerarea.h"

#include "common/presentation.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/messagestrip.h"

#include <QEvent>
#include <QToolButton>

#include <algorithm>

namespace lockscope {

namespace {

bool isAlarmingBanner(const QWidget* banner)
{
    const auto* strip = qobject_cast<const MessageStrip*>(banner);
    return strip && (strip->tone() == Tone::Warning || strip->tone() == Tone::Danger);
}

bool isPrivateBanner(BannerArea::Kind kind)
{
    return kind == BannerArea::Kind::Private || kind == BannerArea::Kind::News;
}

bool isMessageBanner(BannerArea::Kind kind) { return kind == BannerArea::Kind::Result || isPrivateBanner(kind); }

bool staysInFrontOfBanner(BannerArea::Kind shown, BannerArea::Kind added)
{
    using Kind = BannerArea::Kind;
    return (shown == Kind::Question && added != Kind::Question) || (shown == Kind::Private && added == Kind::News);
}

} // namespace

BannerArea::BannerArea(QVBoxLayout& column, QWidget* parent)
    : QWidget(parent)
    , m_outerColumn(column)
    , m_column(new QVBoxLayout)
    , m_next(new QToolButton(this))
{
    m_next->setObjectName(QStringLiteral("nextBanner"));
    m_next->setToolTip(tr("Show the next message"));
    m_next->setAccessibleName(m_next->toolTip());
    m_next->setAutoRaise(true);
    m_next->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Preferred);
    m_next->hide();
    connect(m_next, &QToolButton::clicked, this, [this] {
        if (const auto shown = std::ranges::find(m_queue, false, &Entry::isWithheld); shown != m_queue.end())
            std::rotate(shown, shown + 1, m_queue.end());
        showFirst();
    });
    connect(&Presentation::instance(), &Presentation::changed, this, [this] {
        for (Entry& entry : m_queue)
            entry.isWithheld = Presentation::isOn() && isMessageBanner(entry.kind);
        showFirst();
    });
    addParts(flushLayout<QHBoxLayout>(this, 0), { { m_column, 1 }, m_next });
    column.insertWidget(0, this);
}

void BannerArea::add(QWidget* banner, Kind kind)
{
    // The area hides this holder, so the banner's own visibility keeps telling whether it has a message.
    auto* holder = new QWidget(this);
    auto* layout = flushLayout<QVBoxLayout>(holder);
    const bool hasMessage = !banner->isHidden();
    layout->addWidget(banner);
    banner->setVisible(hasMessage);
    holder->hide();
    m_column->addWidget(holder);
    m_all.append({ banner, kind });
    banner->installEventFilter(this);
    if (const auto* strip = qobject_cast<MessageStrip*>(banner); strip && isMessageBanner(kind))
        connect(strip, &MessageStrip::messageShown, this, [this, banner] { enqueue(banner); });
    if (hasMessage)
        enqueue(banner);
}

void BannerArea::moveAwayFrom(Qt::Edge edge)
{
    const bool isEmpty = std::ranges::all_of(std::as_const(m_queue), &Entry::isWithheld);
    if (edge != m_edge || isEmpty)
        return;

    moveTo(edge == Qt::TopEdge ? Qt::BottomEdge : Qt::TopEdge);
    parentWidget()->layout()->activate();
}

void BannerArea::moveTo(Qt::Edge edge)
{
    if (std::exchange(m_edge, edge) == edge)
        return;

    m_outerColumn.removeWidget(this);
    m_outerColumn.insertWidget(edge == Qt::TopEdge ? 0 : m_outerColumn.count(), this);
}

bool BannerArea::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::ShowToParent) {
        enqueue(watched);
    } else if (event->type() == QEvent::HideToParent) {
        m_queue.removeIf([watched](const Entry& entry) { return entry.banner == watched; });
        showFirst();
    }
    return QWidget::eventFilter(watched, event);
}

void BannerArea::enqueue(const QObject* banner)
{
    const auto isIt = [banner](const Entry& entry) { return entry.banner == banner; };
    Entry added = *std::ranges::find_if(m_all, isIt);
    added.isWithheld = isPrivateBanner(added.kind) && Presentation::isOn();
    m_queue.removeIf(isIt);
    qsizetype place = added.kind == Kind::Hint ? m_queue.size() : 0;
    while (place > 0 && m_queue.at(place - 1).kind == Kind::Hint && isAlarmingBanner(added.banner)
        && !isAlarmingBanner(m_queue.at(place - 1).banner))
        --place;
    while (place < m_queue.size() && staysInFrontOfBanner(m_queue.at(place).kind, added.kind))
        ++place;
    m_queue.insert(place, added);
    showFirst();
}

void BannerArea::showFirst()
{
    QList<Entry> offered = m_queue;
    offered.removeIf([](const Entry& entry) { return entry.isWithheld; });
    for (const Entry& entry : std::as_const(m_all))
        entry.banner->parentWidget()->setVisible(!offered.isEmpty() && entry.banner == offered.constFirst().banner);
    m_next->setText(tr("%Ln more", "messages", int(offered.size()) - 1));
    m_next->setVisible(offered.size() > 1);
    if (offered.isEmpty())
        moveTo(Qt::TopEdge);
}

} // namespace lockscope
