// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateless/clusterlogin.h"

#include "core/yaml/reader.h"
#include "workers/process/command.h"
#include "workers/store/say.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

/// An argument of the provider, with its environment variable and its key in a kubeconfig file.
struct LoginSetting
{
    QLatin1StringView argument;
    QLatin1StringView variable;
    QLatin1StringView key;
    QLatin1StringView fileKey = {}; ///< names a file with the same content
};

// clang-format off
constexpr std::array loginSettings{
    LoginSetting{"host"_L1, "KUBE_HOST"_L1, "server"_L1},
    LoginSetting{"cluster_ca_certificate"_L1, "KUBE_CLUSTER_CA_CERT_DATA"_L1, "certificate-authority-data"_L1, "certificate-authority"_L1},
    LoginSetting{"client_certificate"_L1, "KUBE_CLIENT_CERT_DATA"_L1, "client-certificate-data"_L1, "client-certificate"_L1},
    LoginSetting{"client_key"_L1, "KUBE_CLIENT_KEY_DATA"_L1, "client-key-data"_L1, "client-key"_L1},
    LoginSetting{"token"_L1, "KUBE_TOKEN"_L1, "token"_L1, "tokenFile"_L1},
    LoginSetting{"username"_L1, "KUBE_USER"_L1, "username"_L1},
    LoginSetting{"insecure"_L1, "KUBE_INSECURE"_L1, "insecure-skip-tls-verify"_L1},
    LoginSetting{"tls_server_name"_L1, "KUBE_TLS_SERVER_NAME"_L1, "tls-server-name"_L1},
    LoginSetting{"proxy_url"_L1, "KUBE_PROXY_URL"_L1, "proxy-url"_L1},
    LoginSetting{"config_path"_L1, "KUBE_CONFIG_PATH"_L1, {}},
    LoginSetting{"config_context"_L1, "KUBE_CTX"_L1, {}},
    LoginSetting{"config_context_auth_info"_L1, "KUBE_CTX_AUTH_INFO"_L1, {}},
    LoginSetting{"config_context_cluster"_L1, "KUBE_CTX_CLUSTER"_L1, {}},
};
// clang-format on

std::unexpected<Error> loginError(const QString &message)
{
    return std::unexpected(Error{u"stateless.provider-place"_s, message});
}

/// The merged kubeconfig files. The first file that defines a name wins.
class Kubeconfig
{
public:
    Result<void> read(const QString &path)
    {
        return net::readWholeFile(path).transform([&](const QByteArray &bytes) {
            m_files.append({QFileInfo(path).dir(), yaml::read({path, bytes}).root});
        });
    }

    /// Adds what the selected context sets and `arguments` does not.
    Result<void> complete(QJsonObject &arguments) const
    {
        QString name = arguments["config_context"_L1].toString();
        for (const Section &file : m_files)
            name = name.isEmpty() ? file.node.find(u"current-context").text() : name;
        const yaml::Node context = find(u"context"_s, name).node;
        for (const auto &[kind, argument] : {std::pair(u"cluster"_s, "config_context_cluster"_L1),
                                             std::pair(u"user"_s, "config_context_auth_info"_L1)}) {
            if (Result<void> added =
                    add(find(kind, arguments[argument].toString(context.find(kind).text())), arguments);
                !added)
                return added;
        }
        return {};
    }

private:
    struct Section
    {
        QDir folder;
        yaml::Node node;
    };

    Section find(const QString &kind, const QString &name) const
    {
        for (const Section &file : m_files) {
            const yaml::Node list = file.node.find(QString(kind + u's'));
            for (const yaml::Node &entry : list.items()) {
                if (entry.find(u"name").text() == name)
                    return {file.folder, entry.find(kind)};
            }
        }
        return {};
    }

    static QJsonObject execOf(const Section &user)
    {
        const yaml::Node exec = user.node.find(u"exec");
        const yaml::Node givenArguments = exec.find(u"args");
        const yaml::Node givenVariables = exec.find(u"env");
        QJsonArray arguments;
        for (const yaml::Node &argument : givenArguments.items())
            arguments.append(argument.text());
        QJsonObject variables;
        for (const yaml::Node &variable : givenVariables.items())
            variables.insert(variable.find(u"name").text(), variable.find(u"value").text());
        const QString command = exec.find(u"command").text();
        return {{u"api_version"_s, exec.find(u"apiVersion").text()},
                {u"command"_s, command.contains(u'/') ? user.folder.absoluteFilePath(command) : command},
                {u"args"_s, arguments},
                {u"env"_s, variables}};
    }

    static Result<void> add(const Section &section, QJsonObject &arguments)
    {
        for (const LoginSetting &setting : loginSettings) {
            if (setting.key.isEmpty() || arguments.contains(setting.argument))
                continue;
            const QString text = section.node.find(QString(setting.key)).text();
            const QString file = section.node.find(QString(setting.fileKey)).text();
            if (!text.isEmpty()) {
                arguments.insert(setting.argument,
                                 setting.key.endsWith("-data"_L1)
                                     ? QString::fromUtf8(QByteArray::fromBase64(text.toLatin1()))
                                     : text);
            } else if (!file.isEmpty()) {
                const Result<QByteArray> content = net::readWholeFile(section.folder.absoluteFilePath(file));
                if (!content)
                    return std::unexpected(content.error());
                arguments.insert(setting.argument, QString::fromUtf8(*content));
            }
        }
        if (section.node.find(u"exec").isMapping() && !arguments.contains("exec"_L1))
            arguments.insert("exec"_L1, execOf(section));
        if (section.node.find(u"auth-provider").isMapping())
            arguments.insert("auth-provider"_L1, true);
        return {};
    }

    QList<Section> m_files;
};

Result<QJsonObject> effectiveArguments(QJsonObject arguments, const QProcessEnvironment &environment,
                                       const QDir &folder)
{
    for (const LoginSetting &setting : loginSettings) {
        const QJsonValue given = arguments.take(setting.argument);
        const QString value = given.isUndefined() || given.isNull() ? environment.value(setting.variable)
                                                                    : given.toVariant().toString();
        if (!value.isEmpty())
            arguments.insert(setting.argument, value);
    }
    QStringList paths =
        arguments.value(arguments.contains("config_path"_L1) ? "config_path"_L1 : "config_paths"_L1)
            .toVariant()
            .toStringList();
    if (paths.isEmpty())
        paths = environment.value(u"KUBE_CONFIG_PATHS"_s).split(u':', Qt::SkipEmptyParts);
    Kubeconfig kubeconfig;
    for (const QString &path : std::as_const(paths)) {
        const QString file = folder.absoluteFilePath(
            path.startsWith("~/"_L1) ? environment.value(u"HOME"_s) + path.sliced(1) : path);
        // The provider skips a missing file among several.
        if (const Result<void> read = kubeconfig.read(file);
            !read && (paths.size() == 1 || QFile::exists(file)))
            return std::unexpected(read.error());
    }
    return kubeconfig.complete(arguments).transform([&arguments] { return arguments; });
}

// The output of a credential program is never quoted.
Result<QJsonObject> execCredentials(const QJsonValue &exec, QProcessEnvironment environment,
                                    const QDir &folder, const std::stop_token &stop)
{
    constexpr int timeoutMs = 120000;
    for (const QString &name : exec["env"_L1].toObject().keys())
        environment.insert(name, exec["env"_L1][name].toVariant().toString());
    const QJsonObject request{{u"apiVersion"_s, exec["api_version"_L1]},
                              {u"kind"_s, u"ExecCredential"_s},
                              {u"spec"_s, QJsonObject{{u"interactive"_s, false}}}};
    environment.insert(u"KUBERNETES_EXEC_INFO"_s,
                       QString::fromUtf8(QJsonDocument(request).toJson(QJsonDocument::Compact)));
    const QString command = exec["command"_L1].toString();
    const Result<process::Captured> done =
        process::capture({command.contains(u'/') ? folder.absoluteFilePath(command) : command,
                          exec["args"_L1].toVariant().toStringList(), folder.path(), environment},
                         timeoutMs, stop);
    if (!done)
        return std::unexpected(done.error());
    const QJsonValue status = QJsonDocument::fromJson(done->out)["status"_L1];
    if (done->exitCode != 0 || !status.isObject())
        return loginError(say("%1 gave no credentials (exit code %2). Run it yourself to see why.")
                              .arg(command)
                              .arg(done->exitCode));
    return status.toObject();
}

} // namespace

Result<net::Request> clusterLogin(const QJsonObject &arguments, const QProcessEnvironment &environment,
                                  const QString &folder, const std::stop_token &stop)
{
    const Result<QJsonObject> settings = effectiveArguments(arguments, environment, folder);
    if (!settings)
        return std::unexpected(settings.error());
    const auto text = [&settings](QLatin1StringView name) {
        return settings->value(name).toVariant().toString();
    };
    for (const QLatin1StringView name : {"insecure"_L1, "tls_server_name"_L1, "proxy_url"_L1, "username"_L1,
                                         "auth-provider"_L1, "dynamic"_L1}) {
        if (!text(name).isEmpty() && text(name) != "false"_L1)
            return loginError(say("discovery does not support `%1` in the provider's settings").arg(name));
    }
    net::Request request;
    request.url = text("host"_L1);
    if (request.url.isEmpty())
        return loginError(say("the provider names no cluster; set `host` or `config_path`"));
    if (!request.url.contains("://"_L1))
        request.url.prepend("https://"_L1);
    if (!request.url.startsWith("https://"_L1))
        return loginError(say("discovery connects to a cluster only over HTTPS"));
    if (request.url.endsWith(u'/'))
        request.url.chop(1);
    request.tls = {text("cluster_ca_certificate"_L1).toUtf8(), text("client_certificate"_L1).toUtf8(),
                   text("client_key"_L1).toUtf8()};
    QByteArray token = text("token"_L1).trimmed().toUtf8();
    if (token.isEmpty() && settings->contains("exec"_L1)) {
        const Result<QJsonObject> status =
            execCredentials(settings->value("exec"_L1), environment, folder, stop);
        if (!status)
            return std::unexpected(status.error());
        token = status->value("token"_L1).toString().toUtf8();
        if (status->contains("clientKeyData"_L1))
            request.tls = {request.tls.authorities,
                           status->value("clientCertificateData"_L1).toString().toUtf8(),
                           status->value("clientKeyData"_L1).toString().toUtf8()};
    }
    if (token.contains('\n') || token.contains('\r'))
        return loginError(say("the cluster's token contains a line break"));
    if (!token.isEmpty())
        request.headers.append("Authorization: Bearer " + token);
    return request;
}

} // namespace csis::stateless
