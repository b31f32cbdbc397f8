// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/widgets/messagestrip.h"

#include "base/durationtext.h"
#include "common/style/icons.h"
#include "common/style/stylemetrics.h"
#include "common/widgets/asidelayout.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/screenroom.h"
#include "errors/diagnosis.h"
#include "errors/errortext.h"

#include <QDateTime>
#include <QEvent>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QStackedWidget>
#include <QTimer>
#include <QToolButton>

#include <algorithm>

namespace lockscope {

namespace {

constexpr int messageIconSize = 16;
constexpr int narrowStrip = 200;
constexpr std::chrono::seconds successLifetime { 15 };
constexpr int lifetimesOfOffer = 4;

} // namespace

void growWindow(const QWidget& widget)
{
    // Not now: the layouts hear only from the event loop what was shown or said.
    QTimer::singleShot(0, &widget, [&widget] {
        QWidget* window = widget.window();
        const QLayout* layout = window->layout();
        // Pages claim the height that they would like for one that they need.
        if (!window->isVisible() || !layout || !layout->hasHeightForWidth() || window->findChild<QStackedWidget*>())
            return;
        const int width = window->width();
        const QSize wanted = fitToScreen(*window, { width, layout->totalMinimumHeightForWidth(width) });
        if (wanted.height() > window->height())
            window->resize(width, wanted.height());
    });
}

QString toneIcon(Tone tone)
{
    switch (tone) {
    case Tone::Positive:
        return QStringLiteral("check");
    case Tone::Warning:
        return QStringLiteral("warning");
    case Tone::Danger:
        return QStringLiteral("danger");
    case Tone::Info:
    case Tone::Neutral:
        break;
    }
    return QStringLiteral("info");
}

MessageStrip::MessageStrip(QWidget* parent)
    : QFrame(parent)
    , m_texts(new QVBoxLayout)
    , m_icon(new QLabel(this))
    , m_text(textLabel({}, this))
    , m_detail(textLabel({}, this))
    , m_buttons(new QHBoxLayout)
    , m_time(mutedLabel({}, this))
    , m_close(new QToolButton(this))
    , m_lifetime(new QTimer(this))
{
    m_time->setObjectName(QStringLiteral("messageTime"));
    m_time->hide();
    m_lifetime->setInterval(successLifetime);
    connect(m_lifetime, &QTimer::timeout, this, &MessageStrip::expireUnlessNeeded);

    m_close->setIcon(themedIcon(QStringLiteral("close")));
    m_close->setAutoRaise(true);
    m_close->setToolTip(tr("Close this message"));
    m_close->setAccessibleName(tr("Close this message"));
    m_close->hide();
    connect(m_close, &QToolButton::clicked, this, [this] {
        const QString message = text() + detail();
        clear();
        m_dismissed = message;
        Q_EMIT closed();
    });

    m_texts->setSpacing(2);
    auto* headline = addParts(new QHBoxLayout, { { m_text, 1 }, { m_time, 0, Qt::AlignTop } });
    headline->setSpacing(widePaneMargin);
    addParts(m_texts, { headline, m_detail });
    addParts(paddedLayout<QHBoxLayout>(this, { paneMargin, controlSpacing, paneMargin, controlSpacing }, 10),
        { { m_icon, 0, Qt::AlignTop }, { new AsideLayout(m_texts, m_buttons), 1 }, { m_close, 0, Qt::AlignTop } });
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    hide();
}

void MessageStrip::showMessage(Tone tone, const QString& text, const QString& detail)
{
    if (m_isDismissible && QString(text + detail) == m_dismissed)
        return;

    m_dismissed.clear();
    const bool joinsWarning = m_keepsWarnings && tone == Tone::Positive && isAlarming();
    if (!joinsWarning) {
        m_tone = tone;
        m_text->setText(text);
        m_ownDetail = detail;
    }

    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    setTime(nowMs);
    m_time->setVisible(m_tone == Tone::Positive && !m_close->isHidden());
    m_lifetimesShown = 0;
    if (isVisible())
        m_lifetime->start();

    const QString shownDetail
        = joinsWarning ? QString(m_ownDetail + u'\n' + wallSecondText(nowMs) + u' ' + text).trimmed() : detail;
    m_detail->setText(shownDetail);
    m_detail->setVisible(!shownDetail.isEmpty());
    setAccessibleName(shownDetail.isEmpty() ? m_text->text() : QString(m_text->text() + u' ' + shownDetail));
    if (m_isFloating) {
        QFont weight;
        weight.setBold(!shownDetail.isEmpty());
        m_text->setFont(weight);
    }

    updateIcon();
    update();
    show();
    growWindow(*this);
    Q_EMIT messageShown();
}

void MessageStrip::showError(const Error& error)
{
    showMessage(Tone::Danger, capitalized(errorMessage(error)), capitalized(errorHint(error)));
}

void MessageStrip::showTroubles(const QList<Error>& troubles)
{
    const Error& worst = troubles.first();
    QStringList further { capitalized(errorHint(worst)) };
    for (qsizetype i = 1; i < troubles.size(); ++i)
        further += capitalized(errorNote(troubles.at(i)));

    const QString earlierTime = isAlarming() && !m_time->isHidden() ? m_time->text() : QString();
    showMessage(hidesLocks(troubleOf(worst)) ? Tone::Danger : Tone::Warning, capitalized(errorMessage(worst)),
        further.join(QLatin1Char('\n')));

    // Unlike the other troubles, a restart is an event. It keeps its time while the count of lost locks grows.
    m_time->setVisible(m_isFloating && troubleOf(worst) == Trouble::DataLost);
    if (!earlierTime.isEmpty())
        m_time->setText(earlierTime);
}

void MessageStrip::clear()
{
    m_text->clear();
    m_detail->clear();
    m_dismissed.clear();
    hide();
}

QString MessageStrip::text() const { return m_text->text(); }

QString MessageStrip::detail() const { return m_detail->text(); }

QPushButton* MessageStrip::addButton(const QString& text)
{
    auto* button = new QPushButton(text, this);
    // Enter in a dialog must not reach a strip's button by accident.
    button->setAutoDefault(false);
    m_buttons->addWidget(button);
    return button;
}

void MessageStrip::setClosable(bool closable) { m_close->setVisible(closable); }

void MessageStrip::setDismissible(bool isDismissible)
{
    m_isDismissible = isDismissible;
    setClosable(isDismissible);
}

void MessageStrip::setTime(qint64 wallMs) { m_time->setText(wallSecondText(wallMs)); }

void MessageStrip::showTime(qint64 wallMs)
{
    setTime(wallMs);
    m_time->show();
}

void MessageStrip::addHeading(QWidget* heading) { m_texts->insertWidget(0, heading); }

void MessageStrip::setFloating()
{
    m_isFloating = true;
    layout()->setAlignment(m_icon, Qt::AlignVCenter);
    layout()->setAlignment(m_close, Qt::AlignVCenter);
}

void MessageStrip::setLifetime(std::chrono::milliseconds lifetime) { m_lifetime->setInterval(lifetime); }

void MessageStrip::expire()
{
    if (isHidden() || m_tone != Tone::Positive)
        return;

    clear();
    Q_EMIT expired();
}

void MessageStrip::expireUnlessNeeded()
{
    const auto isOffer = [](const QPushButton* button) { return !button->isHidden() && !button->isFlat(); };
    const bool isNeeded
        = ++m_lifetimesShown < lifetimesOfOffer && std::ranges::any_of(findChildren<QPushButton*>(), isOffer);
    if (m_isFloating && !underMouse() && !isNeeded)
        expire();
}

void MessageStrip::showEvent(QShowEvent* /*event*/) { m_lifetime->start(); }

void MessageStrip::hideEvent(QHideEvent* /*event*/) { m_lifetime->stop(); }

QSize MessageStrip::sizeHint() const
{
    // Layouts never make it higher than this: it must do for a text that wraps more often than in the usual width.
    const int narrow = qMax(minimumSizeHint().width(), narrowStrip);
    const QSize usual = layout()->totalSizeHint();
    return { usual.width(), qMax(usual.height(), layout()->totalHeightForWidth(narrow)) };
}

void MessageStrip::paintEvent(QPaintEvent*)
{
    if (m_isFloating)
        return;

    constexpr int radius = 6;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(currentColors().ground(m_tone));
    painter.drawRoundedRect(rect(), radius, radius);
}

void MessageStrip::changeEvent(QEvent* event)
{
    QFrame::changeEvent(event);
    if (event->type() == QEvent::PaletteChange)
        updateIcon();
}

void MessageStrip::updateIcon()
{
    m_icon->setPixmap(
        tintedPixmap(toneIcon(m_tone), currentColors().tone(m_tone), messageIconSize, devicePixelRatioF()));
}

} // namespace lockscope
