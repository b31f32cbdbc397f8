// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/style/theme.h"
#include "tab/actionregistry.h"

#include <QWidget>

namespace lockscope {

class PageButton;
class PageList;
class TraceFlow;

/// The list of pages at the left edge of a tab. Each button triggers its page's action, and is disabled with it.
class PageBar final : public QWidget {
    Q_OBJECT
public:
    /// All outlive every click.
    PageBar(const ActionRegistry& registry, PageList& pages, const TraceFlow& trace, QWidget* parent);

    /// The number on the Alerts button; 0: none.
    void setAlertCount(qsizetype count, Tone tone);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    PageButton* m_alerts = nullptr;
};

/// The manual's page and anchor for a page of a tab, such as `window.md#trace`.
[[nodiscard]] QString manualTopicOf(ActionId page);

} // namespace lockscope
