// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/kubeaccess.h"

#include "base/text/bytetext.h"
#include "base/text/programtext.h"
#include "connections/savedconnections.h"
#include "redis/kube/kubectl.h"
#include "redis/kube/kuberoute.h"

#include <QJsonDocument>
#include <QRegularExpression>

#include <algorithm>

namespace lockscope {

namespace {

bool isKubeSecretReference(const QString& text)
{
    static const QRegularExpression key(QStringLiteral("\\A[-._a-zA-Z0-9]{1,253}\\z"));
    return isKubeName(text.section(u':', 0, 0))
        && (!text.contains(u':') || key.match(text.section(u':', 1)).hasMatch());
}

bool lacksKubeContext(const ConnectionSpec& spec)
{
    const std::optional<KubeTarget> target = kubeTargetOf(spec.endpoint());
    return target && target->context.isEmpty();
}

bool lacksKubeSecret(const ConnectionSpec& spec)
{
    return !spec.kubeSecret.isEmpty() && spec.wantsPassword() && kubeTargetOf(spec.endpoint());
}

Status pinKubeContext(QList<ConnectionSpec>& specs, const Result<QByteArray>& output)
{
    if (!output && !output.error().detail.contains(u"current-context is not set"))
        return fail(output.error());
    const QString context = output ? QString::fromUtf8(*output).trimmed() : QString(inClusterContext);
    if (!isKubeContext(context))
        return fail(ErrorKind::Kube,
            ConnectionText::tr("the context name '%1' is not supported. Rename the context so that it has no spaces "
                               "or commas and does not begin with a hyphen")
                .arg(displayText(context.toUtf8(), 100)));
    for (ConnectionSpec& spec : specs) {
        std::optional<KubeTarget> target = kubeTargetOf(spec.endpoint());
        if (!target || !target->context.isEmpty())
            continue;
        target->context = context;
        for (Endpoint& endpoint : spec.endpoints)
            endpoint.via = target->via();
    }
    return {};
}

/// Without a key in `reference`: the only key, or the one that charts and operators commonly use.
Result<Secret> passwordInSecret(const QByteArray& json, const QString& reference)
{
    const QJsonObject data = QJsonDocument::fromJson(json).object().value(u"data").toObject();
    const QStringList keys = data.keys();
    QString key = reference.section(u':', 1);
    if (key.isEmpty() && keys.size() == 1)
        key = keys.first();
    for (const char* usual : { "redis-password", "valkey-password", "REDIS_PASSWORD", "password" }) {
        if (key.isEmpty() && data.contains(QLatin1StringView(usual)))
            key = QLatin1StringView(usual);
    }
    QByteArray password = key.isEmpty() ? QByteArray() : QByteArray::fromBase64(data.value(key).toString().toLatin1());
    // Secrets that were created from a file or with echo end in a line break, which start scripts remove.
    if (password.endsWith('\n'))
        password.chop(password.endsWith("\r\n") ? 2 : 1);
    if (password.isEmpty())
        return fail(ErrorKind::Kube,
            ConnectionText::tr("no password was found in Secret %1. Use NAME:KEY with one of these keys: %2")
                .arg(reference, displayText(keys.join(u", ").toUtf8(), 300)));
    return Secret(password);
}

/// One call of kubectl, and what to do with its output.
struct KubeStep {
    QStringList arguments;
    std::function<Status(QList<ConnectionSpec>&, const Result<QByteArray>&)> apply;
};

std::optional<KubeStep> nextKubeStep(const QList<ConnectionSpec>& specs, KubePreparation extent)
{
    if (std::ranges::any_of(specs, lacksKubeContext))
        return KubeStep { { QStringLiteral("config"), QStringLiteral("current-context") }, &pinKubeContext };
    const auto spec = std::ranges::find_if(specs, lacksKubeSecret);
    if (extent == KubePreparation::Context || spec == specs.end())
        return {};
    const auto give = [via = spec->endpoint().via, reference = spec->kubeSecret](
                          QList<ConnectionSpec>& all, const Result<QByteArray>& output) -> Status {
        const Result<Secret> password = output ? passwordInSecret(*output, reference) : fail(output.error());
        if (!password)
            return fail(password.error());
        for (ConnectionSpec& one : all) {
            if (lacksKubeSecret(one) && one.endpoint().via == via && one.kubeSecret == reference)
                one.givePassword(*password);
        }
        return {};
    };
    const QStringList request { QStringLiteral("get"), QStringLiteral("secret"), spec->kubeSecret.section(u':', 0, 0),
        QStringLiteral("-o"), QStringLiteral("json") };
    return KubeStep { kubeTargetOf(spec->endpoint()).value_or(KubeTarget()).kubectlOptions() + request, give };
}

Status applyKubeStep(const KubeStep& step, QList<ConnectionSpec>& specs, const Result<QByteArray>& output)
{
    Status applied = step.apply(specs, output);
    if (!applied)
        applied.error().endpoint = specs.constFirst().endpoint().text();
    return applied;
}

QStringList kubeTargetsIn(const KubeInventory& inventory)
{
    QStringList likely;
    QStringList others;
    for (const KubeService& service : inventory.services) {
        if (!service.selector.isEmpty())
            (redisPortOf(service.ports) ? likely : others) += QStringLiteral("svc/") + service.name;
    }
    for (const KubePod& pod : inventory.pods) {
        if (pod.isRunning)
            (redisPortOf(pod.ports) ? likely : others) += pod.name;
    }
    return likely + others;
}

Result<QStringList> kubeChoicesIn(KubeChoice what, const QByteArray& output)
{
    if (what == KubeChoice::Target)
        return parseKubeInventory(output).transform(&kubeTargetsIn);
    QStringList names;
    for (const QByteArray& line : output.split('\n')) {
        const QString name = QString::fromUtf8(line).section(u'/', what == KubeChoice::Namespace ? 1 : 0);
        if (what == KubeChoice::Namespace ? isKubeName(name) : isKubeContext(name))
            names += name;
    }
    return names;
}

} // namespace

Result<QList<ConnectionSpec>> withKube(QList<ConnectionSpec> specs, const QString& target, const QString& secret)
{
    if (!target.isEmpty()) {
        const Result<KubeTarget> parsed = parseKubeTarget(target);
        if (!parsed)
            return fail(parsed.error());
        if (specs.isEmpty())
            specs.emplace_back().endpoints = { parsed->defaultEndpoint() };
        for (ConnectionSpec& spec : specs) {
            const QString via = spec.endpoint().via;
            if (spec.link == LinkKind::Unix || (!via.isEmpty() && via != parsed->via()))
                return fail(ErrorKind::Usage,
                    ConnectionText::tr("a Kubernetes target cannot be combined with a Unix socket, the sandbox, SSH or "
                                       "another target"));
            for (Endpoint& endpoint : spec.endpoints) {
                endpoint.via = parsed->via();
                endpoint = endpoint.port == 0 ? parsed->defaultEndpoint() : endpoint;
            }
        }
    }
    if (secret.isEmpty())
        return specs;
    if (!kubeTargetOf(specs))
        return fail(ErrorKind::Usage,
            textForProgram(ConnectionText::tr("a Kubernetes Secret requires a Kubernetes target (--kube)"),
                ConnectionText::tr("a Kubernetes Secret requires a Kubernetes target")));
    if (!isKubeSecretReference(secret))
        return fail(ErrorKind::Usage, ConnectionText::tr("a Kubernetes Secret must be given as NAME or NAME:KEY"));
    for (ConnectionSpec& spec : specs)
        spec.kubeSecret = secret;
    return specs;
}

std::optional<KubeTarget> kubeTargetOf(const QList<ConnectionSpec>& specs)
{
    return specs.isEmpty() ? std::nullopt : kubeTargetOf(specs.first().endpoint());
}

bool isKubeDefault(const ConnectionSpec& spec)
{
    const std::optional<KubeTarget> target = kubeTargetOf(spec.endpoint());
    if (!target)
        return false;
    ConnectionSpec given = spec;
    given.forgetPasswords();
    ConnectionSpec plain;
    plain.endpoints = { target->defaultEndpoint() };
    return given.redactedUri() == plain.redactedUri();
}

bool needsKubePreparation(const QList<ConnectionSpec>& specs)
{
    return nextKubeStep(specs, KubePreparation::ContextAndSecret).has_value();
}

Status prepareKube(QList<ConnectionSpec>& specs, KubePreparation extent)
{
    while (const std::optional<KubeStep> step = nextKubeStep(specs, extent)) {
        if (const Status applied = applyKubeStep(*step, specs, runKubectl(step->arguments)); !applied)
            return applied;
    }
    return {};
}

void prepareKube(
    QList<ConnectionSpec> specs, QObject* parent, UniqueFunction<void(Result<QList<ConnectionSpec>>)> handler)
{
    const std::optional<KubeStep> next = nextKubeStep(specs, KubePreparation::ContextAndSecret);
    if (!next)
        return handler(std::move(specs));
    startKubectl(next->arguments, parent,
        [step = *next, specs, parent, done = std::move(handler)](const Result<QByteArray>& output) mutable {
            if (const Status applied = applyKubeStep(step, specs, output); !applied)
                return done(fail(applied.error()));
            prepareKube(std::move(specs), parent, std::move(done));
        });
}

void listKubeChoices(
    KubeChoice what, const KubeTarget& place, QObject* parent, UniqueFunction<void(Result<QStringList>)> handler)
{
    KubeTarget scope;
    scope.context = what == KubeChoice::Context ? QString() : place.context;
    scope.space = what == KubeChoice::Target ? place.space : QString();
    const bool isValid = (scope.context.isEmpty() || isKubeContext(scope.context))
        && (what != KubeChoice::Target || isKubeName(scope.space));
    if (!isValid)
        return handler(fail(ErrorKind::Usage, ConnectionText::tr("enter a valid context and namespace")));
    const char* request = what == KubeChoice::CurrentContext ? "config current-context"
        : what == KubeChoice::Context                        ? "config get-contexts -o name"
        : what == KubeChoice::Namespace                      ? "get namespaces -o name"
                                                             : "get pods,services -o json";
    startKubectl(scope.kubectlOptions() + QString::fromLatin1(request).split(u' '), parent,
        [what, done = std::move(handler)](const Result<QByteArray>& output) mutable {
            done(output ? kubeChoicesIn(what, *output) : fail(output.error()));
        });
}

} // namespace lockscope
