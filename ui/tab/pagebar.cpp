// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/pagebar.h"

#include "common/style/icons.h"
#include "common/style/shapepaint.h"
#include "common/style/stylemetrics.h"
#include "common/widgets/boxlayouts.h"
#include "tab/pagelist.h"

#include <QAbstractButton>
#include <QPainter>
#include <QToolButton>

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

constexpr int pageIconSize = 20;
constexpr int pageButtonPadding = 7;
constexpr int narrowestPageButton = 60;

struct PageBarEntry {
    ActionId id;
    ActionId page; ///< the first view of its page
    const char* title;
    const char* icon; ///< of the page
    const char* topic;
};

constexpr std::array pageBarEntries {
    PageBarEntry { ActionId::FocusTable, ActionId::FocusTable, QT_TRANSLATE_NOOP("lockscope::PageBar", "Locks"), "lock",
        "reference/window.md#locks" },
    PageBarEntry { ActionId::ShowIncidents, ActionId::ShowIncidents,
        QT_TRANSLATE_NOOP("lockscope::PageBar", "Incidents"), "warning", "reference/window.md#incidents" },
    PageBarEntry { ActionId::ShowAudit, ActionId::ShowIncidents, QT_TRANSLATE_NOOP("lockscope::PageBar", "Audit"), "",
        "reference/force-release.md#audit-log" },
    PageBarEntry { ActionId::ShowServer, ActionId::ShowServer, QT_TRANSLATE_NOOP("lockscope::PageBar", "Server"),
        "server", "reference/window.md#server-and-stress" },
    PageBarEntry { ActionId::ShowStressLab, ActionId::ShowStressLab, QT_TRANSLATE_NOOP("lockscope::PageBar", "Stress"),
        "lab", "reference/stress-lab.md" },
};

/// The history of a lock has no entry, and belongs to the Locks page.
const PageBarEntry& pageBarEntryOf(ActionId view)
{
    const auto entry = std::ranges::find(pageBarEntries, view, &PageBarEntry::id);
    return entry == pageBarEntries.end() ? pageBarEntries.front() : *entry;
}

bool hasSeveralViews(ActionId page) { return std::ranges::count(pageBarEntries, page, &PageBarEntry::page) > 1; }

} // namespace

/// An icon above a title, with an optional dot.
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
    void setMark(std::optional<Tone> tone)
    {
        m_mark = tone;
        update();
    }
    [[nodiscard]] QSize sizeHint() const override
    {
        return { std::max(narrowestPageButton, fontMetrics().horizontalAdvance(text()) + pageButtonPadding),
            pageIconSize + fontMetrics().height() + 2 * pageButtonPadding + 2 };
    }
    /// In a low window, the button shows only its icon.
    [[nodiscard]] QSize minimumSizeHint() const override
    {
        return { sizeHint().width(), pageIconSize + 2 * pageButtonPadding - 2 };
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
            painter.setBrush(hoverShade());
        painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 6, 6);
        const QColor resting = isEnabled() ? colors.muted : palette().color(QPalette::WindowText);
        const QColor color = isChecked() ? colors.info : resting;
        const QPoint corner((width() - pageIconSize) / 2, pageButtonPadding);
        painter.drawPixmap(corner, tintedPixmap(m_icon, color, pageIconSize, devicePixelRatioF()));
        painter.setPen(color);
        if (height() >= sizeHint().height() - pageButtonPadding)
            painter.drawText(
                rect().adjusted(0, 0, 0, 1 - pageButtonPadding), Qt::AlignHCenter | Qt::AlignBottom, text());
        if (!m_mark)
            return;
        // A number here would compete with the count of problems.
        painter.setPen(Qt::NoPen);
        painter.setBrush(colors.tone(*m_mark));
        painter.drawEllipse(corner + QPoint(pageIconSize + 2, 2), 4, 4);
    }

private:
    const QString m_icon;
    std::optional<Tone> m_mark;
};

PageBar::PageBar(const ActionRegistry& registry, PageList& pages, QWidget* parent)
    : QWidget(parent)
    , m_registry(registry)
    , m_pages(pages)
    , m_viewBar(new QWidget(parent))
{
    setAccessibleName(tr("Pages"));
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Preferred);
    m_viewBar->setAccessibleName(tr("Views of this page"));
    m_viewBar->hide();
    auto* layout
        = paddedLayout<QVBoxLayout>(this, { tightMargin, controlSpacing, tightMargin + dividerWidth, tightMargin }, 2);
    auto* views = paddedLayout<QHBoxLayout>(m_viewBar, { paneMargin, controlSpacing, paneMargin, 0 }, 2);
    for (const PageBarEntry& entry : pageBarEntries) {
        if (entry.id == entry.page)
            layout->addWidget(addPage(entry.id));
        if (hasSeveralViews(entry.page))
            addView(entry.id, tr(entry.title));
    }
    layout->addStretch();
    views->addStretch();
    connect(&pages, &PageList::currentChanged, m_viewBar,
        [this](ActionId view) { m_viewBar->setVisible(hasSeveralViews(pageOfView(view))); });
}

PageButton* PageBar::addPage(ActionId page)
{
    const PageBarEntry& first = pageBarEntryOf(page);
    auto* button = new PageButton(tr(first.title), QString::fromLatin1(first.icon), this);
    button->setObjectName(m_registry.action(page)->objectName() + QStringLiteral("Button"));
    button->setChecked(page == m_pages.current());
    button->setToolTip(m_registry.action(page)->toolTip());
    QAction* action = m_registry.action(page);
    button->setEnabled(action->isEnabled());
    connect(action, &QAction::changed, button, [button, action] { button->setEnabled(action->isEnabled()); });
    connect(button, &QAbstractButton::clicked, this, [this, page] { m_pages.open(page); });
    connect(button, &QAbstractButton::clicked, this, [this, page] { Q_EMIT pageClicked(page); });
    connect(&m_pages, &PageList::currentChanged, button, [button, page](ActionId view) {
        if (pageOfView(view) == page)
            button->setChecked(true);
    });
    if (page == ActionId::ShowIncidents)
        m_incidents = button;
    return button;
}

void PageBar::addView(ActionId view, const QString& title)
{
    QAction* action = m_registry.action(view);
    auto* button = new QToolButton(m_viewBar);
    button->setObjectName(action->objectName() + QStringLiteral("View"));
    button->setText(title);
    button->setCheckable(true);
    button->setAutoExclusive(true);
    button->setAutoRaise(true);
    button->setMinimumWidth(narrowestPageButton);
    const auto followAction = [button, action] {
        button->setEnabled(action->isEnabled());
        button->setToolTip(action->toolTip());
    };
    followAction();
    connect(action, &QAction::changed, button, followAction);
    connect(button, &QAbstractButton::clicked, this, [this, view] { m_pages.open(view); });
    connect(&m_pages, &PageList::currentChanged, button, [button, view](ActionId current) {
        button->setVisible(pageOfView(current) == pageOfView(view));
        if (current == view)
            button->setChecked(true);
    });
    m_viewBar->layout()->addWidget(button);
}

void PageBar::setAlertCount(qsizetype count, Tone tone)
{
    m_alertCount = count;
    m_alertTone = tone;
    markIncidents();
}

void PageBar::setHasNews(bool hasNews)
{
    m_hasNews = hasNews;
    markIncidents();
}

void PageBar::markIncidents()
{
    QStringList marks;
    if (m_alertCount > 0)
        marks += tr("%Ln alerts", nullptr, int(m_alertCount));
    if (m_hasNews)
        marks += tr("New entries");
    m_incidents->setMark(marks.isEmpty() ? std::nullopt : std::optional(m_alertCount > 0 ? m_alertTone : Tone::Info));
    m_incidents->setAccessibleDescription(marks.join(u", "));
}

void PageBar::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.fillRect(rect(), currentColors().window);
    painter.fillRect(width() - 1, 0, 1, height(), currentColors().border);
}

ActionId pageOfView(ActionId view) { return pageBarEntryOf(view).page; }

QString manualTopicOf(ActionId page)
{
    return QString::fromLatin1(
        page == ActionId::ShowHistory ? "reference/window.md#history" : pageBarEntryOf(page).topic);
}

} // namespace lockscope
