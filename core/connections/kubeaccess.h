// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "base/uniquefunction.h"
#include "redis/kube/kubetarget.h"

class QObject;

namespace lockscope {

/// The default timeout with kubectl, which starts twice before the first reply and may run a login plugin each time.
inline constexpr Milliseconds defaultKubeTimeout { 15'000 };

/// The connections that `--kube` and `--kube-secret` describe. `specs` are the addresses as pods see them; without any,
/// the target's Redis port is used. An empty `target` keeps the targets that the specs have. No I/O. Errors: Usage.
[[nodiscard]] Result<QList<ConnectionSpec>> withKube(
    QList<ConnectionSpec> specs, const QString& target, const QString& secret);
/// The target of the first spec; no value if that spec does not use Kubernetes.
[[nodiscard]] std::optional<KubeTarget> kubeTargetOf(const QList<ConnectionSpec>& specs);
/// Whether the spec has the target's Redis port and no other settings, so that it needs no URI.
[[nodiscard]] bool isKubeDefault(const ConnectionSpec& spec);

enum class KubePreparation : quint8 {
    Context, ///< reads only the local configuration
    ContextAndSecret,
};
/// Whether prepareKube() has anything to do.
[[nodiscard]] bool needsKubePreparation(const QList<ConnectionSpec>& specs);
/// Pins each target without a context to kubectl's current context, so that switching contexts cannot redirect the
/// connection. Then gives the specs that lack a password the value of their Secret. Blocks. Errors: Kube, Connect.
[[nodiscard]] Status prepareKube(QList<ConnectionSpec>& specs, KubePreparation extent);
/// Does both without blocking, and calls `handler` once unless `parent` is deleted first.
void prepareKube(
    QList<ConnectionSpec> specs, QObject* parent, UniqueFunction<void(Result<QList<ConnectionSpec>>)> handler);

enum class KubeChoice : quint8 { Context, Namespace, Target, CurrentContext };
/// Lists what can be chosen, within the context and namespace of `place`. The targets with a
/// Redis port come first. Calls `handler` once, unless `parent` is deleted first. Errors: Usage, Kube, Connect.
void listKubeChoices(
    KubeChoice what, const KubeTarget& place, QObject* parent, UniqueFunction<void(Result<QStringList>)> handler);

} // namespace lockscope
