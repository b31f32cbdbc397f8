// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/bannerarea.h"

#include "common/presentation.h"
#include "common/widgets/announce.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/messagestrip.h"

#include <QCursor>
#include <QEvent>
#include <QPainter>
#include <QToolButton>

#include <algorithm>

namespace lockscope {

namespace {

constexpr int bannerShadow = 6; // pixels around the card
constexpr int widestBannerLines = 48; // in heights of a line

bool isAlarmingBanner(const QWidget* banner)
{
    const auto* strip = qobject_cast<const MessageStrip*>(banner);
    return strip && strip->isAlarming();
}

bool isSuccessBanner(const QWidget* banner)
{
    const auto* strip = qobject_cast<const MessageStrip*>(banner);
    return strip && strip->tone() == Tone::Positive;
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

BannerArea::BannerArea(const QLayout& page, QWidget* parent)
    : QWidget(parent)
    , m_page(&page)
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
        if (const auto shown = std::ranges::find(m_queue, false, &Entry::isWithheld); shown != m_queue.end()) {
            shown->isRead = true;
            std::rotate(shown, shown + 1, m_queue.end());
        }
        showFirst();
    });
    connect(&Presentation::instance(), &Presentation::changed, this, [this] {
        for (Entry& entry : m_queue)
            entry.isWithheld = Presentation::isOn() && isMessageBanner(entry.kind);
        showFirst();
    });

    // The count comes first, so that it does not displace the buttons of the message.
    const QMargins shadow = QMargins() + bannerShadow;
    addParts(paddedLayout<QHBoxLayout>(this, shadow, 0), { m_next, { m_column, 1 } })
        ->setSizeConstraint(QLayout::SetNoConstraint);
    parent->installEventFilter(this);
    hide();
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
    for (const QList<MessageStrip*> strips = holder->findChildren<MessageStrip*>(); MessageStrip * strip : strips) {
        strip->setFloating();
        strip->setClosable(kind != Kind::Question);
    }

    const auto* strip = qobject_cast<MessageStrip*>(banner);
    if (strip && kind == Kind::Listed)
        connect(strip, &MessageStrip::messageShown, this, &BannerArea::listedChanged);
    else if (strip && isMessageBanner(kind))
        connect(strip, &MessageStrip::messageShown, this, [this, banner] { enqueue(banner); });
    if (hasMessage && kind != Kind::Listed)
        enqueue(banner);
}

QList<MessageStrip*> BannerArea::listed() const
{
    QList<MessageStrip*> strips;
    for (const Entry& entry : m_all) {
        if (entry.kind == Kind::Listed && !entry.banner->isHidden())
            strips += qobject_cast<MessageStrip*>(entry.banner);
    }
    return strips;
}

void BannerArea::reveal(const MessageStrip* banner) { enqueue(banner); }

bool BannerArea::event(QEvent* event)
{
    const bool isHandled = QWidget::event(event);
    if (event->type() == QEvent::LayoutRequest)
        place();
    return isHandled;
}

bool BannerArea::eventFilter(QObject* watched, QEvent* event)
{
    const QEvent::Type type = event->type();
    if (watched == parent()) {
        if (type == QEvent::Resize || type == QEvent::LayoutRequest || type == QEvent::Show)
            place();
        return false;
    }
    if (type != QEvent::ShowToParent && type != QEvent::HideToParent)
        return false;

    const auto isIt = [watched](const Entry& entry) { return entry.banner == watched; };
    const bool isListed = std::ranges::find_if(m_all, isIt)->kind == Kind::Listed;
    if (type == QEvent::HideToParent) {
        m_queue.removeIf(isIt);
        showFirst();
    } else if (!isListed) {
        enqueue(watched);
    }
    if (isListed)
        Q_EMIT listedChanged();
    return false;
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

    const auto staysInFront = [&added](const Entry& shown) {
        const bool isUnreadWarning = isMessageBanner(shown.kind) && !shown.isRead && isAlarmingBanner(shown.banner);
        return staysInFrontOfBanner(shown.kind, added.kind) || (isUnreadWarning && isSuccessBanner(added.banner));
    };
    while (place < m_queue.size() && staysInFront(m_queue.at(place)))
        ++place;
    m_queue.insert(place, added);
    showFirst();

    if (added.banner->isVisible())
        announce(*added.banner, added.banner->accessibleName());
}

void BannerArea::showFirst()
{
    QList<Entry> offered = m_queue;
    offered.removeIf([](const Entry& entry) { return entry.isWithheld; });
    for (const Entry& entry : std::as_const(m_all))
        entry.banner->parentWidget()->setVisible(!offered.isEmpty() && entry.banner == offered.constFirst().banner);
    m_next->setText(tr("%Ln more", "messages", int(offered.size()) - 1));
    m_next->setVisible(offered.size() > 1);

    if (offered.isEmpty()) {
        m_lift = 0;
        m_isPlaced = false;
    }
    setVisible(!offered.isEmpty());
    place();
}

void BannerArea::place()
{
    if (isHidden() || !m_page)
        return;

    const QRect page = m_page->geometry();
    const int line = fontMetrics().height();
    const int width = std::min(page.width(), widestBannerLines * line);
    const int wanted = layout()->hasHeightForWidth() ? layout()->totalHeightForWidth(width) : sizeHint().height();
    QRect card(0, 0, width, std::min(wanted, page.height()));
    card.moveCenter(page.center());
    card.moveBottom(page.bottom() - m_lift);

    // The next click is meant for what was under the pointer, so the card never comes to it. It does not return
    // afterwards, because the user may be reaching for one of its buttons.
    const QPoint pointer = parentWidget()->mapFromGlobal(QCursor::pos());
    const bool isAimedAt = m_isPlaced && geometry().contains(pointer);
    if (card.contains(pointer) && !isAimedAt) {
        const bool fitsAbove = pointer.y() - line - card.height() >= page.top();
        m_lift = fitsAbove ? page.bottom() - pointer.y() + line : 0;
        card.moveBottom(page.bottom() - m_lift);
    }

    card.moveTop(std::max(card.top(), page.top()));
    m_isPlaced = true;
    setGeometry(card);
    raise();
}

void BannerArea::paintEvent(QPaintEvent* /*event*/)
{
    constexpr int radius = 8;
    const QRectF card = QRectF(rect()).marginsRemoved(QMarginsF() + (bannerShadow - 0.5));
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);

    painter.setPen(Qt::NoPen);
    painter.setBrush(QColor(0, 0, 0, 9));
    for (int spread = 1; spread < bannerShadow; ++spread)
        painter.drawRoundedRect(card.adjusted(-spread, 2 - spread, spread, spread), radius + spread, radius + spread);

    painter.setPen(currentColors().buttonOutline);
    painter.setBrush(currentColors().base);
    painter.drawRoundedRect(card, radius, radius);
}

} // namespace lockscope
