// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/widgets/entersafedialog.h"
#include "redis/writeaccess.h"

#include <QPointer>

class QComboBox;
class QLineEdit;
class QPushButton;

namespace lockscope {

class Deployment;
class MessageStrip;

/// Asks why the writes of a production connection shall be armed and for how long, and arms them.
/// Ctrl+Enter confirms, but Enter does not.
class ArmDialog final : public EnterSafeDialog {
    Q_OBJECT
public:
    /// Once the deployment is gone it can only be closed.
    ArmDialog(Deployment* deployment, QWidget* parent = nullptr);

    [[nodiscard]] QString reason() const;

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    void build();
    void arm();
    void updateButtons();

    QPointer<Deployment> m_deployment;
    QLineEdit* m_reason;
    QComboBox* m_duration;
    MessageStrip* m_message;
    QPushButton* m_arm;
    QPushButton* m_cancel;
    bool m_busy = false;
};

} // namespace lockscope
