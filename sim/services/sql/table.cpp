#include "sim/services/sql/table.hpp"

#include <algorithm>

#include "sim/services/sql/session.hpp"

namespace lockstep::sql {

Key Table::key(std::string_view name) {
  const auto behind = index_.lower_bound(name);
  if (behind != index_.end() && behind->first == name) return behind->second->key;
  Record& record = records_.emplace_back();
  record.name = name;
  record.key = static_cast<Key>(records_.size() - 1);
  if (behind != index_.end()) record.next = behind->second;
  if (behind != index_.begin()) std::prev(behind)->second->next = &record;
  index_.emplace_hint(behind, record.name, &record);
  return record.key;
}

const std::vector<Record*>& Table::by_name() const {
  if (by_name_.size() == records_.size()) return by_name_;
  by_name_.clear();
  for (Record* record = first(); record != nullptr; record = record->next) {
    record->place = by_name_.size();
    by_name_.push_back(record);
  }
  return by_name_;
}

const Version* Table::seen(const Record& record, const Session& session, Commit snapshot) const {
  if (record.writer == &session) return record.newest.exists ? &record.newest : nullptr;
  for (auto version = record.past.rbegin(); version != record.past.rend(); ++version)
    if (version->commit <= snapshot) return version->exists ? &*version : nullptr;
  return nullptr;
}

void Table::load(Key key, const Row& row) {
  Record& record = records_[key];
  record.newest = {.life = 1, .exists = true, .row = row};
  record.past.assign(1, record.newest);
  record.in_index = true;
}

void Table::change(Session& session, Record& record, bool exists, const Row& row) {
  session.changes.push_back({&record, record.newest, record.writer, record.in_index});
  const std::uint32_t life = record.newest.life + (exists && !record.newest.exists ? 1 : 0);
  record.newest = {.life = life, .exists = exists, .row = row};
  record.writer = &session;
}

void Table::commit(std::vector<Change>& changes, Commit oldest) {
  if (changes.empty()) return;
  ++last_commit_;
  for (const Change& change : changes) {
    Record& record = *change.record;
    if (record.writer == nullptr) continue;  // changed twice
    record.writer = nullptr;
    record.newest.commit = last_commit_;
    record.past.push_back(record.newest);
    while (record.past.size() > 1 && record.past[1].commit <= oldest) record.past.erase(record.past.begin());
  }
  changes.clear();
}

void Table::undo(const Change& change) {
  change.record->newest = change.before;
  change.record->writer = change.writer_before;
  change.record->in_index = change.was_in_index;
}

void Table::recover() {
  for (Record& record : records_) {
    record.newest = record.past.empty() ? Version{} : record.past.back();
    record.writer = nullptr;
    record.in_index = record.newest.exists;
    record.locks.claims.clear();
    record.line.claims.clear();
  }
}

}  // namespace lockstep::sql
