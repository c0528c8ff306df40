// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Starts a program of the portable bundle with the bundle's own glibc and libraries. It is linked statically,
// and installed under the name of each program. The library path is an argument of the loader, not a
// variable, so that ssh, git and OpenTofu do not inherit it.
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <vector>

#include <unistd.h>

namespace {

bool isPresent(const std::filesystem::path &path)
{
    return ::access(path.c_str(), F_OK) == 0;
}

void prepareDesktop(const std::filesystem::path &data)
{
    // Plugins of the system's Qt do not work with ours.
    ::unsetenv("QT_PLUGIN_PATH");
    ::unsetenv("QT_QPA_PLATFORM_PLUGIN_PATH");
    // Only a system without a desktop of its own lacks these, such as WSL or a server reached with `ssh -X`.
    if (!isPresent("/etc/fonts/fonts.conf"))
        ::setenv("FONTCONFIG_FILE", (data / "fonts/fonts.conf").c_str(), 0);
    if (!isPresent("/usr/share/X11/xkb"))
        ::setenv("XKB_CONFIG_ROOT", (data / "xkb").c_str(), 0);
}

} // namespace

int main(int argc, char **argv)
{
    constexpr int cannotStart = 127;
    std::error_code error;
    const std::filesystem::path self = std::filesystem::read_symlink("/proc/self/exe", error);
    std::filesystem::path root = self.parent_path();
    while (root.has_relative_path() && !isPresent(root / "bin/.loader"))
        root = root.parent_path();
    if (argc < 1 || !isPresent(root / "bin/.loader")) {
        std::fprintf(stderr,
                     "Cannot find the bundle that %s belongs to. Leave the program in the unpacked directory "
                     "and link to it. /proc must be mounted.\n",
                     self.empty() ? "this program" : self.c_str());
        return cannotStart;
    }
    if (self.filename() == "cs-image-studio")
        prepareDesktop(root / "share/csis-studio");
    // The loader is reached through a link with the program's name, which is the name that `ps` shows.
    const std::filesystem::path loader = root / "lib/csis-studio/loaders" / self.filename();
    const std::filesystem::path program = root / "lib/csis-studio/programs" / self.filename();
    std::vector<const char *> arguments{loader.c_str(), "--library-path", "$ORIGIN/..",
                                        "--argv0",      argv[0],          program.c_str()};
    arguments.insert(arguments.end(), argv + 1, argv + argc + 1);
    ::execv(loader.c_str(), const_cast<char *const *>(arguments.data()));
    std::fprintf(stderr, "Cannot start %s: %s. Unpack the archive again.\n", loader.c_str(),
                 std::strerror(errno));
    return cannotStart;
}
