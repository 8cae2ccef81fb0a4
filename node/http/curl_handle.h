// Initialisation of libcurl, and ownership of its objects.
#pragma once

#include <curl/curl.h>

#include <memory>
#include <string>

namespace circula::node {

using CurlHandle = std::unique_ptr<CURL, decltype(&curl_easy_cleanup)>;
using CurlList = std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)>;

inline CurlHandle new_curl_handle() {
  [[maybe_unused]] static const CURLcode initialised = curl_global_init(CURL_GLOBAL_DEFAULT);
  CurlHandle handle(curl_easy_init(), &curl_easy_cleanup);
  if (!handle) throw std::bad_alloc();
  return handle;
}

inline long number_about(CURL* handle, CURLINFO what) {
  long number = 0;
  curl_easy_getinfo(handle, what, &number);
  return number;
}

// In PEM. REQUIRES: CURLOPT_CERTINFO was set for the transfer.
inline std::string presented_chain(CURL* curl) {
  constexpr std::string_view kPemField = "Cert:";
  curl_certinfo* certificates = nullptr;
  curl_easy_getinfo(curl, CURLINFO_CERTINFO, &certificates);
  std::string chain;
  for (int at = 0; certificates != nullptr && at < certificates->num_of_certs; ++at) {
    for (const curl_slist* field = certificates->certinfo[at]; field != nullptr; field = field->next) {
      if (const std::string_view text = field->data; text.starts_with(kPemField))
        chain += text.substr(kPemField.size());
    }
  }
  return chain;
}

}  // namespace circula::node
