// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/pagebar.h"

#include "common/style/icons.h"
#include "deployment/traceflow.h"
#include "tab/pagelist.h"

#include <QAbstractButton>
#include <QPainter>
#include <QVBoxLayout>

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

constexpr int pageIconSize = 20;
constexpr int pageButtonPadding = 6;
constexpr int narrowestPageButton = 60;

struct PageBarEntry {
    ActionId id;
    const char* title;
    const char* icon;
    const char* topic;
};

constexpr std::array pageBarEntries {
    PageBarEntry { ActionId::FocusTable, QT_TRANSLATE_NOOP("lockscope::PageBar", "Locks"), "lock", "window.md#locks" },
    PageBarEntry { ActionId::Trace, QT_TRANSLATE_NOOP("lockscope::PageBar", "Trace"), "trace", "window.md#trace" },
    PageBarEntry {
        ActionId::ShowHistory, QT_TRANSLATE_NOOP("lockscope::PageBar", "History"), "history", "window.md#history" },
    PageBarEntry {
        ActionId::ShowAlerts, QT_TRANSLATE_NOOP("lockscope::PageBar", "Alerts"), "notifications", "window.md#alerts" },
    PageBarEntry {
        ActionId::ShowAudit, QT_TRANSLATE_NOOP("lockscope::PageBar", "Audit"), "audit", "force-release.md#audit-log" },
    PageBarEntry { ActionId::ShowDoctor, QT_TRANSLATE_NOOP("lockscope::PageBar", "Doctor"), "doctor", "doctor.md" },
    PageBarEntry { ActionId::ShowStressLab, QT_TRANSLATE_NOOP("lockscope::PageBar", "Stress"), "lab", "stress-lab.md" },
    PageBarEntry {
        ActionId::ShowServer, QT_TRANSLATE_NOOP("lockscope::PageBar", "Server"), "server", "window.md#server-page" },
};

} // namespace

/// An icon above a title, with an optional count.
class PageButton final : public QAbstractButton {
public:
    PageButton(const QString& title, QString icon, QWidget* parent)
        : QAbstractButton(parent)
        , m_icon(std::move(icon))
    {
        setText(title);
        setCheckable(true);
        setAutoExclusive(true);
        setFocusPolicy(Qt::TabFocus);
        setAttribute(Qt::WA_Hover);
        setSizePolicy(QSizePolicy::Minimum, QSizePolicy::Maximum);
    }
    void setCount(qsizetype count, Tone tone)
    {
        m_count = count;
        m_tone = tone;
        setAccessibleDescription(count > 0 ? QString::number(count) : QString());
        update();
    }
    [[nodiscard]] QSize sizeHint() const override
    {
        return { std::max(narrowestPageButton, fontMetrics().horizontalAdvance(text()) + 2 * pageButtonPadding),
            pageIconSize + fontMetrics().height() + 2 * pageButtonPadding + 2 };
    }
    /// In a low window, the button shows only its icon.
    [[nodiscard]] QSize minimumSizeHint() const override
    {
        return { sizeHint().width(), pageIconSize + 2 * pageButtonPadding };
    }

protected:
    // The page list decides which button is checked.
    void nextCheckState() override { }
    void paintEvent(QPaintEvent*) override
    {
        const ThemeColors& colors = currentColors();
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(hasFocus() ? QPen(colors.info) : QPen(Qt::NoPen));
        if (isChecked())
            painter.setBrush(colors.infoGround);
        else if (underMouse() && isEnabled())
            painter.setBrush(colors.border);
        painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 6, 6);
        const QColor color = isChecked() ? colors.info : palette().color(QPalette::WindowText);
        const QPoint corner((width() - pageIconSize) / 2, pageButtonPadding);
        painter.drawPixmap(corner, tintedPixmap(m_icon, color, pageIconSize, devicePixelRatioF()));
        painter.setPen(color);
        if (height() >= sizeHint().height() - pageButtonPadding)
            painter.drawText(
                rect().adjusted(0, 0, 0, 1 - pageButtonPadding), Qt::AlignHCenter | Qt::AlignBottom, text());
        if (m_count > 0)
            paintCount(painter, corner + QPoint(pageIconSize - 5, -4));
    }

private:
    void paintCount(QPainter& painter, QPoint corner) const
    {
        const QString number = m_count > 99 ? QStringLiteral("99+") : QString::number(m_count);
        QFont small = font();
        small.setBold(true);
        small.setPixelSize(10);
        const QRect pill(corner, QSize(std::max(15, QFontMetrics(small).horizontalAdvance(number) + 6), 15));
        painter.setPen(Qt::NoPen);
        painter.setBrush(currentColors().tone(m_tone));
        painter.drawRoundedRect(pill, 7.5, 7.5);
        painter.setFont(small);
        painter.setPen(currentColors().base);
        painter.drawText(pill, Qt::AlignCenter, number);
    }

    const QString m_icon;
    qsizetype m_count = 0;
    Tone m_tone = Tone::Warning;
};

PageBar::PageBar(const ActionRegistry& registry, PageList& pages, const TraceFlow& trace, QWidget* parent)
    : QWidget(parent)
{
    setAccessibleName(tr("Pages"));
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Preferred);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(4, 4, 5, 4);
    layout->setSpacing(2);
    for (const PageBarEntry& entry : pageBarEntries) {
        QAction* action = registry.action(entry.id);
        auto* button = new PageButton(tr(entry.title), QString::fromLatin1(entry.icon), this);
        button->setObjectName(action->objectName() + QStringLiteral("Button"));
        button->setChecked(entry.id == pages.current());
        const auto followAction = [button, action] {
            button->setEnabled(action->isEnabled());
            button->setToolTip(action->toolTip());
        };
        followAction();
        connect(action, &QAction::changed, button, followAction);
        connect(button, &QAbstractButton::clicked, action, [action, &pages, &trace, id = entry.id] {
            // The action would propose a new trace, and its question would push the results out of view.
            if (id == ActionId::Trace && trace.report())
                pages.open(id);
            else
                action->trigger();
        });
        connect(&pages, &PageList::currentChanged, button, [button, id = entry.id](ActionId page) {
            if (page == id)
                button->setChecked(true);
        });
        layout->addWidget(button);
        if (entry.id == ActionId::ShowAlerts)
            m_alerts = button;
    }
    layout->addStretch();
}

void PageBar::setAlertCount(qsizetype count, Tone tone) { m_alerts->setCount(count, tone); }

void PageBar::paintEvent(QPaintEvent*) { QPainter(this).fillRect(width() - 1, 0, 1, height(), currentColors().border); }

QString manualTopicOf(ActionId page)
{
    const auto entry = std::ranges::find(pageBarEntries, page, &PageBarEntry::id);
    return QString::fromLatin1(entry == pageBarEntries.end() ? "window.md" : entry->topic);
}

} // namespace lockscope
