#include "sim/services/redis/argv/sha1.hpp"

#include <boost/algorithm/hex.hpp>
#include <boost/uuid/detail/sha1.hpp>
#include <iterator>

namespace lockstep::redis {

std::string sha1_hex(std::string_view text) {
  boost::uuids::detail::sha1 hash;
  hash.process_bytes(text.data(), text.size());
  boost::uuids::detail::sha1::digest_type digest;  // five words, or twenty bytes since Boost 1.86
  hash.get_digest(digest);
  std::string hex;
  boost::algorithm::hex_lower(std::begin(digest), std::end(digest), std::back_inserter(hex));
  return hex;
}

}  // namespace lockstep::redis
