// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/actionregistry.h"
#include "common/style/theme.h"

#include <QWidget>

namespace lockscope {

class PageButton;
class PageList;

/// The four pages at the left edge of a tab, and the row of views above a page that has several. Each view belongs to
/// an action, and is disabled with it.
class PageBar final : public QWidget {
    Q_OBJECT
public:
    /// Both outlive every click.
    PageBar(const ActionRegistry& registry, PageList& pages, QWidget* parent);

    [[nodiscard]] QWidget* viewBar() const { return m_viewBar; } ///< for the tab to place above the page
    /// Marks the Incidents page; 0: no mark.
    void setAlertCount(qsizetype count, Tone tone);
    /// Marks it too, unless an alert does: the timeline has entries that the user has not seen.
    void setHasNews(bool hasNews);

protected:
    void paintEvent(QPaintEvent* event) override;

Q_SIGNALS:
    void pageClicked(lockscope::ActionId page); ///< also if it was open already

private:
    [[nodiscard]] PageButton* addPage(ActionId page);
    void addView(ActionId view, const QString& title);
    void markIncidents();

    const ActionRegistry& m_registry;
    PageList& m_pages;
    QWidget* m_viewBar;
    PageButton* m_incidents = nullptr;
    qsizetype m_alertCount = 0;
    Tone m_alertTone = Tone::Neutral;
    bool m_hasNews = false;
};

/// The first view of the page that has this view.
[[nodiscard]] ActionId pageOfView(ActionId view);
/// The manual's page and anchor for a view of a tab, such as `window.md#locks`.
[[nodiscard]] QString manualTopicOf(ActionId page);

} // namespace lockscope
