// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/pagelist.h"

#include <QBoxLayout>
#include <QEvent>
#include <QScrollArea>
#include <QStackedWidget>
#include <QTabBar>

namespace lockscope {

namespace {

/// The height that wrapped text adds to the minimum of a page's column. Widgets that stretch can shrink instead, but a
/// layout that stretches may contain wrapped text.
int wrappedTextHeight(const QLayout* layout, int width)
{
    const auto* box = qobject_cast<const QBoxLayout*>(layout);
    if (!box)
        return 0;

    const bool isColumn = box->direction() == QBoxLayout::TopToBottom || box->direction() == QBoxLayout::BottomToTop;
    const int room = width - box->contentsMargins().left() - box->contentsMargins().right();
    int added = 0;
    for (int i = 0; i < box->count(); ++i) {
        QLayoutItem* part = box->itemAt(i);
        const int partWidth = isColumn ? room : std::max(part->geometry().width(), part->minimumSize().width());
        if (box->stretch(i) > 0)
            added += wrappedTextHeight(part->layout(), partWidth);
        else if (isColumn && part->hasHeightForWidth())
            added += std::max(part->heightForWidth(partWidth) - part->minimumSize().height(), 0);
    }
    return added;
}

/// Gives a page all of its room, and reports only the page's minimum size. With a layout instead, the scroll area would
/// use the preferred height of wrapped text and scroll needlessly.
class PageHolder final : public QWidget {
public:
    explicit PageHolder(QWidget* page)
        : m_page(page)
    {
        page->setParent(this, Qt::Widget);
        page->move(0, 0);
    }
    [[nodiscard]] QSize minimumSizeHint() const override
    {
        if (!m_page)
            return {};
        const QSize least = m_page->minimumSizeHint();
        return least + QSize(0, wrappedTextHeight(m_page->layout(), std::max(width(), least.width())));
    }

protected:
    bool event(QEvent* event) override
    {
        if (event->type() == QEvent::LayoutRequest || event->type() == QEvent::Resize)
            updateGeometry();
        if (event->type() == QEvent::Resize && m_page)
            m_page->resize(size());
        return QWidget::event(event);
    }

private:
    QPointer<QWidget> m_page;
};

/// The widget that had the focus last on this page, or else the page's first field.
QWidget* focusTargetOn(QWidget* page)
{
    QWidget* target = page->focusWidget();
    for (QWidget* next = page->nextInFocusChain(); !target && next != page; next = next->nextInFocusChain()) {
        if (page->isAncestorOf(next) && next->isVisibleTo(page) && next->isEnabled()
            && (next->focusPolicy() & Qt::TabFocus))
            target = next;
    }
    return target ? target : page;
}

} // namespace

void switchStack(QStackedWidget& stack, QWidget* page)
{
    // For any focus reason but the mouse, a table selects its first row. The stack itself would use Tab.
    QWidget* target = focusTargetOn(page);
    const bool takesFocus = stack.isVisibleTo(stack.window()) && !qobject_cast<QTabBar*>(stack.window()->focusWidget());
    if (takesFocus)
        stack.setFocus(Qt::MouseFocusReason);
    stack.setCurrentWidget(page);
    if (takesFocus)
        target->setFocus(Qt::MouseFocusReason);
}

PageList::PageList(const ActionRegistry& registry, QWidget* tab)
    : QObject(tab)
    , m_registry(registry)
    , m_stack(new QStackedWidget(tab))
{
}

PageList::~PageList()
{
    for (const auto& [id, dialog] : m_windows)
        delete dialog.widget;
    for (const auto& [id, page] : m_pages) {
        if (!page.make || !page.widget)
            continue;
        page.widget->removeEventFilter(this);
        delete page.widget;
    }
}

void PageList::setLocksPage(QWidget* page)
{
    m_stack->addWidget(page);
    m_pages.emplace(ActionId::FocusTable, Entry { {}, page, page });
    connect(m_registry.action(ActionId::FocusTable), &QAction::triggered, this, [this] { open(ActionId::FocusTable); });
}

void PageList::addPage(ActionId id, Maker make)
{
    m_pages.emplace(id, Entry { std::move(make) });
    connect(m_registry.action(id), &QAction::triggered, this, [this, id] { open(id); });
}

void PageList::addPanel(ActionId id, QWidget* content)
{
    m_panels.emplace(id, content);
    connect(m_registry.action(id), &QAction::triggered, this, [this, id] {
        // On another page, the panel was not visible: the user wants to see it.
        if (m_current != ActionId::FocusTable)
            open(id);
    });
}

void PageList::addWindow(ActionId id, Maker make)
{
    m_windows.emplace(id, Entry { std::move(make) });
    connect(m_registry.action(id), &QAction::triggered, this, [this, id] { open(id); });
}

QWidget* PageList::open(ActionId id)
{
    if (const auto panel = m_panels.find(id); panel != m_panels.end()) {
        openPage(ActionId::FocusTable);
        m_registry.action(id)->setChecked(true);
        return panel->second;
    }
    return m_pages.contains(id) ? openPage(id) : openWindow(id);
}

QWidget* PageList::openPage(ActionId id)
{
    Entry& page = m_pages.at(id);
    if (!page.widget) {
        page.widget = page.make();
        auto* area = new QScrollArea(m_stack);
        area->setFrameShape(QFrame::NoFrame);
        area->setFocusPolicy(Qt::NoFocus);
        area->setWidgetResizable(true);
        area->setWidget(new PageHolder(page.widget));
        page.host = area;
        m_stack->addWidget(area);
        page.widget->installEventFilter(this);
        Q_EMIT pageCreated(page.widget);
    }
    page.widget->show();
    if (std::exchange(m_current, id) == id)
        return page.widget;
    switchStack(*m_stack, page.host);
    Q_EMIT currentChanged(id);
    return page.widget;
}

QWidget* PageList::openWindow(ActionId id)
{
    Entry& dialog = m_windows.at(id);
    // One that was closed may not be gone yet.
    if (!dialog.widget || (dialog.endsWhenClosed && dialog.widget->isHidden())) {
        dialog.widget = dialog.make();
        if (!dialog.widget)
            return nullptr;
        dialog.endsWhenClosed = dialog.widget->testAttribute(Qt::WA_DeleteOnClose);
        dialog.widget->addAction(m_registry.action(id)); // its key works there, too
    }
    dialog.widget->show();
    dialog.widget->raise();
    dialog.widget->activateWindow();
    return dialog.widget;
}

QWidget* PageList::page(ActionId id) const
{
    const auto entry = m_pages.find(id);
    return entry == m_pages.end() ? nullptr : entry->second.widget.data();
}

void PageList::closePage(ActionId id)
{
    if (const auto page = m_pages.find(id); page != m_pages.end() && page->second.make && page->second.widget)
        page->second.widget->close();
}

bool PageList::eventFilter(QObject* watched, QEvent* event)
{
    // The stack hides the hosts, so only a page that closes itself gets this event.
    if (event->type() == QEvent::HideToParent && watched == m_pages.at(m_current).widget)
        openPage(ActionId::FocusTable);
    return QObject::eventFilter(watched, event);
}

} // namespace lockscope
