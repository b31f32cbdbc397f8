// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "connections/kubeaccess.h"

#include <QWidget>

#include <array>
#include <memory>

class QComboBox;
class QLabel;
class QLineEdit;

namespace lockscope {

/// The context, namespace, target and Secret of a connection. Each list is filled from kubectl when the user clicks or
/// types in its field, so opening the form runs nothing.
class KubeFields final : public QWidget {
    Q_OBJECT
public:
    explicit KubeFields(QWidget* parent = nullptr);

    /// Shows the target and Secret of this connection, without emitting `changed`.
    void setSpec(const ConnectionSpec& spec);
    /// As for `--kube`, and not validated; empty while neither a namespace nor a target is entered.
    [[nodiscard]] QString target() const;
    /// As for `--kube-secret`; empty without a target.
    [[nodiscard]] QString secret() const;

Q_SIGNALS:
    void changed();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct List {
        QComboBox* box = nullptr;
        std::optional<KubeTarget> listedFor; ///< the context and namespace that the items belong to
        std::unique_ptr<QObject> request; ///< owns the running kubectl
        bool hasFailed = false;
    };

    [[nodiscard]] QString textOf(KubeChoice what) const;
    void fill(KubeChoice what);
    void proposeContext();

    std::array<List, 3> m_lists; ///< by KubeChoice
    QLineEdit* m_secret;
    QLabel* m_note;
    bool m_isContextProposed = false;
};

} // namespace lockscope
