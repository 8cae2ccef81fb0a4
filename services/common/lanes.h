// Runs each lane's tasks in order, on a pool of threads. A busy lane occupies one thread, and so delays no other.
//
// Thread rule: post() from any thread. Lanes are never forgotten, so strangers must not choose their names.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <utility>

#include <boost/asio/post.hpp>
#include <boost/asio/strand.hpp>
#include <boost/asio/thread_pool.hpp>

#include "node/runtime/mutex.h"

namespace circula::cli::service {

class Lanes {
 public:
  explicit Lanes(std::size_t threads) : pool_(threads) {}
  Lanes(const Lanes&) = delete;
  Lanes& operator=(const Lanes&) = delete;
  // Finishes what was posted.
  ~Lanes() { pool_.join(); }

  void post(const std::string& lane, std::function<void()> task) {
    const node::Lock lock(mutex_);
    boost::asio::post(lanes_.try_emplace(lane, pool_.get_executor()).first->second, std::move(task));
  }

 private:
  boost::asio::thread_pool pool_;
  node::Mutex mutex_;
  std::map<std::string, boost::asio::strand<boost::asio::thread_pool::executor_type>> lanes_
      CIRCULA_GUARDED_BY(mutex_);
};

}  // namespace circula::cli::service
