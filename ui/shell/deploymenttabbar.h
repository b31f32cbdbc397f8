// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tab/tabsummary.h"

#include <QTabBar>

namespace lockscope {

/// The Overview at index 0, and then a tab for each deployment with its health, name, environment and alert count.
class DeploymentTabBar final : public QTabBar {
    Q_OBJECT
public:
    explicit DeploymentTabBar(QWidget* parent = nullptr);

    /// Appends a tab and returns its index. Its close button emits tabCloseRequested().
    int addDeployment();
    void setSummary(int index, const TabSummary& summary);

protected:
    void paintEvent(QPaintEvent* event) override;
    void changeEvent(QEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    [[nodiscard]] QSize tabSizeHint(int index) const override;
    [[nodiscard]] QSize minimumTabSizeHint(int index) const override;
};

} // namespace lockscope
