// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/accountview.h"

#include "workers/cloud/requests.h"

using namespace Qt::StringLiterals;

namespace csis::cloud {
namespace {

using deployed::ResourceKind;

// NoSuchTagSet is about a bucket that exists.
bool meansAbsence(const live::AwsCall &call, const Error &error)
{
    return error.code.contains("NotFound"_L1) ||
           (call.service == "s3"_L1 && error.code != "NoSuchTagSet"_L1 &&
            (error.code.startsWith("NoSuch"_L1) || error.code == "404"_L1));
}

} // namespace

Result<live::CallerIdentity> AccountView::identity()
{
    return m_identity.get({}, [this] { return m_client.callerIdentity(); });
}

Result<QByteArrayList> AccountView::pages(const ResourceKind &kind)
{
    const live::AwsRequest &request = kind.listing->request;
    return m_pages.get(request.action, [&] {
        QByteArrayList bodies;
        return forEachPage(m_client, request.service == "efs"_L1 ? efsPages(request.action) : Pages(request),
                           [&](const QByteArray &body) {
                               bodies.append(body);
                               return Result<void>();
                           })
            .transform([&] { return bodies; });
    });
}

template<class T>
Result<QList<T>> AccountView::read(const ResourceKind &kind,
                                   const std::function<Result<live::Page<T>>(const QByteArray &)> &readPage)
{
    return pages(kind).and_then([&](const QByteArrayList &bodies) -> Result<QList<T>> {
        QList<T> all;
        for (const QByteArray &body : bodies) {
            const Result<live::Page<T>> page = readPage(body);
            if (!page)
                return failure(page.error().id,
                               kind.listing->request.action + u": "_s + page.error().message);
            all += page->items;
        }
        return all;
    });
}

Result<QList<QJsonObject>> AccountView::entries(const ResourceKind &kind)
{
    using Page = live::Page<QJsonObject>;
    return read<QJsonObject>(kind, [path = kind.listing->entries](const QByteArray &body) {
        return deployed::documentOf(body).and_then([&](const QJsonObject &document) -> Result<Page> {
            // A list that is not there is not an empty one.
            if (const QByteArray list = path.section(u'.', 0, 0).toLatin1();
                !document.contains(QLatin1StringView(list)))
                return live::noList(QLatin1StringView(list));
            Page page;
            for (const QJsonValue entry : deployed::valuesAt(document, path))
                page.items.append(entry.toObject());
            return page;
        });
    });
}

deployed::Found AccountView::listed(const ResourceKind &kind, const QString &id)
{
    const auto index = [&](const QList<QJsonObject> &all) {
        QHash<QString, QJsonObject> byId;
        for (const QJsonObject &entry : all)
            byId.insert(deployed::idAt(entry, kind.listing->id), entry);
        return byId;
    };
    return m_byId.get(kind.type, [&] { return entries(kind).transform(index); })
        .transform([&](const QHash<QString, QJsonObject> &byId) {
            return byId.contains(id) ? std::optional(byId[id]) : std::nullopt;
        });
}

deployed::Found AccountView::ask(const live::AwsCall &call)
{
    const QString key = call.service + u' ' + call.path + QString::fromUtf8(call.target + call.body);
    return m_documents.get(key, [&]() -> deployed::Found {
        const Result<QByteArray> body = m_client.call(call);
        if (!body && meansAbsence(call, body.error()))
            return std::nullopt;
        return body.and_then(deployed::documentOf);
    });
}

Result<QList<live::Machine>> AccountView::machines()
{
    return m_machines.get(
        {}, [this] { return read<live::Machine>(*ResourceKind::of(u"aws_instance"), live::readMachines); });
}

Result<QList<live::OwnImage>> AccountView::images()
{
    return read<live::OwnImage>(*ResourceKind::of(u"aws_ami"), live::readOwnImages);
}

Result<QList<live::Resource>> AccountView::resources(const QString &type)
{
    return m_resources.get(type, [&]() -> Result<QList<live::Resource>> {
        if (type == "ebs"_L1)
            return read<live::Resource>(*ResourceKind::of(u"aws_ebs_volume"), live::readVolumes);
        if (type == "snapshot"_L1)
            return read<live::Resource>(*ResourceKind::of(u"aws_ebs_snapshot"), live::readSnapshots);
        if (type == "efs"_L1)
            return read<live::Resource>(*ResourceKind::of(u"aws_efs_file_system"), live::readFileSystems);
        const ResourceKind &kind = *ResourceKind::of(type == "address"_L1 ? u"aws_eip"_s : u"aws_instance"_s);
        return entries(kind).transform([&](const QList<QJsonObject> &all) {
            QList<live::Resource> found;
            for (const QJsonObject &entry : all)
                found.append({deployed::idAt(entry, kind.listing->id),
                              kind.state.isEmpty() ? QString() : deployed::textAt(entry, kind.state),
                              0,
                              deployed::tagsAt(entry, kind.tags),
                              {}});
            return found;
        });
    });
}

} // namespace csis::cloud
